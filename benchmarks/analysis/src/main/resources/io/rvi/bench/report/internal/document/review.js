
// The review's controls. This script judges nothing: PageData.java has stored every judgement, and
// the script only looks them up and puts them together as Verdict.java does.
function startReview(say, prepareCharts) {
  'use strict';
  var root = document.getElementById('review');
  if (!root) { return; }
  var form = root.querySelector('form');
  var data = JSON.parse(root.querySelector('script').textContent);
  var controls = Array.from(form.querySelectorAll('[name]'));
  var MEETS = 0, UNDECIDED = 1, FAILS = 2, RUN = 2, NAMES_MAX = 3;

  function shared(index) { return data.pool[index]; }
  function value(name) { return form.elements[name].value; }

  var shown = {};
  function show(part, markup) {
    var container = root.querySelector('.' + part);
    if (!container || shown[part] === markup) { return; }
    container.innerHTML = shown[part] = markup;
    prepareCharts(container);
  }
  function list(lines) { return '<ul>' + lines.map(line => '<li>' + line + '</li>').join('') + '</ul>'; }
  function join(names) {
    return names.length < 2 ? names.join('') : names.slice(0, -1).join(', ') + ' and ' + names[names.length - 1];
  }

  function outcome([name, standing, rules]) {
    var all = [standing].concat(Object.keys(rules).map(function (need) {
      return shared(rules[need]).filter(step => step[0] <= Number(value(need))).pop()[1];
    })).map(shared);
    var status = Math.max(...all.map(one => one[0]));
    return { name: name, status: status, judgements: all.filter(one => status !== FAILS || one[0] === FAILS) };
  }

  function number(count) { return 'no one two three four five six seven eight nine'.split(' ')[count] || String(count); }
  function counted(count) {
    return number(count).replace(/^./, first => first.toUpperCase()) + (count === 1 ? ' design' : ' designs');
  }
  function qualifying(passed) {
    if (passed.length === 0) { return 'No design is confirmed yet.'; }
    return (passed.length > NAMES_MAX ? counted(passed.length) : join(passed))
      + (passed.length === 1 ? ' qualifies.' : ' qualify.');
  }
  function others(failed, open) {
    var undecided = (open === 1 ? ' is' : ' are') + ' not decided.';
    if (failed === 0) { return open === 0 ? '' : ' ' + counted(open) + undecided; }
    return ' ' + counted(failed) + (failed === 1 ? ' does' : ' do') + ' not qualify'
      + (open === 0 ? '.' : ', and ' + number(open) + undecided);
  }
  function headline(outcomes) {
    var names = status => outcomes.filter(one => one.status === status).map(one => one.name);
    var passed = names(MEETS), failed = names(FAILS).length, open = names(UNDECIDED).length;
    if (failed === outcomes.length) { return 'No design qualifies.'; }
    if (open === outcomes.length) { return 'No design is confirmed or ruled out yet.'; }
    if (passed.length === outcomes.length && passed.length > 1) {
      return (passed.length === 2 ? 'Both' : 'All ' + number(passed.length)) + ' designs qualify.';
    }
    return qualifying(passed) + others(failed, open);
  }

  function changes(outcomes, areRuns, none) {
    var concerned = new Map();
    var curable = outcomes.filter(one => one.status !== FAILS || one.judgements.length === 1);
    curable.forEach(one => one.judgements.flatMap(judgement => judgement[2]).forEach(function (change) {
      concerned.set(change, (concerned.get(change) || new Set()).add(one.name));
    }));
    var lines = Array.from(concerned, ([change, names]) => [shared(change), Array.from(names)])
      .filter(([change]) => areRuns === (change[2] === RUN))
      .sort((a, b) => a[0][2] - b[0][2])
      .map(([change, names]) => change[0] + join(names) + change[1]);
    return list(lines.length ? lines : [none]);
  }

  function answer() {
    var invalid = form.querySelector('input:invalid');
    root.classList.toggle('invalid', Boolean(invalid));
    if (invalid) {
      show('outcome', '<p class=headline>Enter a limit above zero, or leave it empty.</p>');
      return;
    }
    var failures = Math.max(1, value('crashes'), value('disks'));
    var view = shared(data.views[[value('scenario'), failures, value('round-trip'), value('fsync')].join('/')]);
    Object.keys(view.parts).forEach(function (part) {
      show(part, view.parts[part].flatMap(shared).map(shared).join(''));
    });
    var outcomes = view.designs.map(shared).map(outcome).sort((a, b) => a.status - b.status);
    show('outcome', '<p class=headline>' + headline(outcomes) + '</p>');
    show('designs', list(outcomes.map(one => '<strong>' + one.name + '</strong>' + data.predicates[one.status]
      + one.judgements.map(judgement => judgement[1] && ' ' + judgement[1]).join(''))));
    show('changes', changes(outcomes, false, 'Only other requirements or measurements would change it.'));
    show('gaps', changes(outcomes, true, 'These requirements need no further run.'));
  }

  // One site has no zones to lose, and surviving a zone is what three zones are for.
  function reconcile(changed) {
    if (changed === 'scenario' && value('scenario') !== 'distant-sites') {
      form.elements.zone.value = value('scenario') === 'three-zones' ? '1' : '0';
      if (value('scenario') === 'three-zones' && value('crashes') === '1') { form.elements.crashes.value = '0'; }
      if (value('scenario') === 'one-site' && value('crashes') === '0') { form.elements.crashes.value = '1'; }
    } else if (value('zone') === '1' && value('scenario') === 'one-site') {
      form.elements.scenario.value = 'three-zones';
    }
  }

  // The address has every value, so a link means the same on a page with other defaults.
  function remember() {
    var query = new URLSearchParams(controls.map(control => [control.name, control.value]));
    history.replaceState(null, '', '?' + query + location.hash);
  }

  function restore() {
    var query = new URLSearchParams(location.search);
    var refused = controls.filter(control => query.has(control.name)).filter(function (control) {
      var before = control.value;
      control.value = query.get(control.name);
      var isTaken = control.value === query.get(control.name) && (control.value !== '' || !control.options);
      if (!isTaken) { control.value = before; }
      return !isTaken;
    });
    reconcile(query.has('scenario') && !query.has('zone') && !query.has('crashes') ? 'scenario' : '');
    if (refused.length) {
      form.after(Object.assign(document.createElement('p'), {
        className: 'caution refused',
        textContent: 'This page does not offer ' + join(refused.map(one => one.name + '=' + query.get(one.name)))
          + ' from the address, and answers for the values above. The command rvi review accepts any value.'
      }));
    }
  }

  // The clipboard API is missing on plain HTTP, and a browser may refuse it.
  function copy(text, near) {
    function report(isCopied) { say((isCopied ? 'Copied: ' : 'The browser refused to copy: ') + text, near); }
    Promise.resolve().then(() => navigator.clipboard.writeText(text)).then(() => report(true), function () {
      document.addEventListener('copy', function (event) {
        event.clipboardData.setData('text/plain', text);
        event.preventDefault();
      }, { once: true, signal: AbortSignal.timeout(0) });
      report(document.execCommand('copy'));
    });
  }
  function cite(target) {
    var figure = target.closest('[data-cite], .m');
    var id = figure && (figure.dataset.cite || figure.closest('[data-bundle]').dataset.bundle + '#' + figure.dataset.id);
    if (id) { copy(data.citations[id], figure); }
  }
  root.addEventListener('click', event => cite(event.target));
  root.addEventListener('keydown', function (event) {
    if ((event.key === 'Enter' || event.key === ' ') && event.target.matches('[data-cite], .m')) {
      event.preventDefault();
      cite(event.target);
    }
  });

  form.querySelectorAll('fieldset').forEach(function (fieldset) { fieldset.disabled = false; });
  form.addEventListener('submit', event => event.preventDefault());
  form.addEventListener('input', function (event) {
    root.querySelectorAll('.refused').forEach(notice => notice.remove());
    reconcile(event.target.name);
    answer();
    remember();
  });
  root.querySelector('.outcome').setAttribute('role', 'status');
  restore();
  answer();
}
