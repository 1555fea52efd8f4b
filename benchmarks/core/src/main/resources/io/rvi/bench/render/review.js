
// The review's controls. This script judges nothing: PageData.java has stored every answer, and
// the script only looks them up and puts them together as Answer.java does.
function startReview(say) {
  'use strict';
  var root = document.getElementById('review');
  if (!root) { return; }
  var form = root.querySelector('form');
  var data = JSON.parse(root.querySelector('script').textContent);
  var controls = Array.from(form.querySelectorAll('[name]'));
  var asked = controls.map(control => control.value);
  function shared(index) { return data.pool[index]; }
  function value(name) { return form.elements[name].value; }

  function show(part, markup) { document.querySelector('.' + part).innerHTML = markup; }

  function table([head, ...rows]) {
    return '<table class=matrix style="--columns: ' + (head.length - 1) + '"><thead><tr>'
      + head.map(cell => '<th scope=col>' + cell).join('') + '<tbody>'
      + rows.map(row => '<tr><th scope=row>' + row.join('<td>')).join('') + '</table>';
  }

  function judge([opening, ...limits]) {
    var verdicts = ['p99', 'stall'].flatMap((name, i) =>
      value(name) === '' ? [] : shared(limits[i]).filter(step => step[0] <= Number(value(name))).slice(-1));
    return {
      bits: verdicts.reduce((bits, step) => bits | step[1], 0),
      line: [opening, ...verdicts.map(step => step[2])].map(shared).join(' ')
    };
  }

  function answer() {
    var invalid = form.querySelector('input:invalid');
    document.body.classList.toggle('invalid', Boolean(invalid));
    // The chart above the appendix was chosen for the requirements of the command.
    document.body.classList.toggle('changed', controls.some((control, i) => control.value !== asked[i]));
    if (invalid) {
      show('choice', '<p>Enter a limit above zero, or leave it empty.</p>');
      return;
    }
    var [question, rows, timings, choices, trips] = data.answers[['zones', 'zone', 'crashes', 'disks', 'power'].map(value).join('/')];
    var fsync = form.elements.fsync;
    var hardware = form.elements['round-trip'].selectedIndex * fsync.length + fsync.selectedIndex;
    var sized = timings.map(one => judge(shared(shared(one)[hardware])));
    var outcome = sized.reduce((set, one, i) => set | one.bits << 2 * i, 0);
    show('question', '<p>' + shared(question) + '</p>');
    var cells = rows.map(row => shared(row).map(shared));
    sized.forEach(function (one, i) {
      if (one.bits & 1 && !cells[0][i + 1].endsWith(data.ruledOut)) { cells[0][i + 1] += data.ruledOut; }
    });
    var distance = shared(shared(trips)[hardware]);
    show('sizes', sized.length ? table(cells) : '');
    show('choice', '<p class=headline>' + shared(choices[outcome]) + '</p>' + (distance && '<p>' + distance + '</p>'));
    show('times', '<ul>' + data.existing.map(shared).map(judge).concat(sized).map(one => '<li>' + one.line).join('') + '</ul>');
  }

  // One site has no zone to lose, and surviving that loss is what zones are for.
  function reconcile(changed) {
    if (changed === 'zones' && (value('zones') === '1' || value('zone') === '0')) {
      form.elements.zone.value = value('zones') === '1' ? '0' : '1';
    } else if (value('zone') !== '0' && value('zones') === '1') {
      form.elements.zones.value = '3';
    }
  }

  // Earlier pages had a scenario in their address, and wrote 0 for a failure that was not asked about.
  function upgrade(query) {
    var scenario = query.get('scenario');
    if (!scenario) { return; }
    query.set('zones', { 'one-site': 1, 'three-zones': 3, 'distant-sites': 1 }[scenario] || scenario);
    if (scenario === 'distant-sites' && !Number(query.get('round-trip'))) { query.set('round-trip', 20); }
    ['crashes', 'disks'].filter(name => query.get(name) === '0').forEach(name => query.set(name, 1));
  }

  // The address has every value, so a link means the same on a page with other defaults.
  function remember() {
    var query = new URLSearchParams(controls.map(control => [control.name, control.value]));
    history.replaceState(null, '', '?' + query + location.hash);
  }

  function restore() {
    var query = new URLSearchParams(location.search);
    upgrade(query);
    var refused = controls.filter(control => query.has(control.name)).filter(function (control) {
      var before = control.value;
      control.value = query.get(control.name);
      var isTaken = control.value === query.get(control.name) && (control.value !== '' || !control.options);
      if (!isTaken) { control.value = before; }
      return !isTaken;
    });
    reconcile(query.has('zones') && !query.has('zone') && !query.has('crashes') ? 'zones' : '');
    if (refused.length) {
      form.after(Object.assign(document.createElement('p'), {
        className: 'caution refused',
        textContent: 'This page does not offer ' + refused.map(one => one.name + '=' + query.get(one.name)).join(' and ')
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
    var id = figure && (figure.dataset.cite || figure.closest('[data-bundle]').dataset.bundle.split(' ')
      .map(bundle => bundle + '#' + figure.dataset.id).find(one => data.citations[one]));
    if (id) { copy(data.citations[id], figure); }
  }
  document.addEventListener('click', event => cite(event.target));
  document.addEventListener('keydown', function (event) {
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
  document.querySelector('.choice').setAttribute('role', 'status');
  restore();
  answer();
  // Earlier pages had other anchors.
  if (location.hash === '#reports') { location.replace('#runs'); }
  if (['#review-changes', '#review-gaps'].includes(location.hash)) { location.replace('#recommendation'); }
}
