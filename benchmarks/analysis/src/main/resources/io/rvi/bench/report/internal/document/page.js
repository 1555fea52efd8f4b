(function () {
  'use strict';
  var toggles = document.querySelector('.toggles');
  toggles.hidden = toggles.querySelectorAll('button').length < 2;
  toggles.addEventListener('click', function (event) {
    var button = event.target.closest('button');
    if (!button) { return; }
    var shown = button.getAttribute('aria-pressed') === 'true';
    button.setAttribute('aria-pressed', String(!shown));
    document.body.classList.toggle('off-' + button.dataset.series, shown);
  });

  var tip = document.getElementById('tip');
  function say(text, near) {
    var box = near.getBoundingClientRect();
    tip.textContent = text;
    tip.hidden = false;
    var left = Math.min(box.left, window.innerWidth - tip.offsetWidth - 8);
    var top = box.top - tip.offsetHeight - 8;
    tip.style.left = Math.max(8, left) + 'px';
    tip.style.top = (top < 8 ? box.bottom + 8 : top) + 'px';
  }
  function explain(event) {
    var mark = event.target.closest('.m');
    if (mark) { say(mark.getAttribute('aria-label') + ' \u2014 ' + mark.dataset.id, mark); } else { tip.hidden = true; }
  }
  document.addEventListener('pointerover', explain);
  document.addEventListener('focusin', explain);
  document.addEventListener('keydown', function (event) {
    if (event.key === 'Escape') { tip.hidden = true; }
    // A drawing has one tab stop, and the arrow keys go from mark to mark.
    var step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    var svg = event.target.closest('svg.plot');
    var marks = svg ? Array.from(svg.querySelectorAll('.m')) : [];
    var next = marks[marks.indexOf(event.target) + step];
    if (next) { event.preventDefault(); next.focus(); }
  });

  function prepareCharts(root) {
    root.querySelectorAll('svg.plot').forEach(function (svg) {
      svg.querySelectorAll('.m').forEach(function (mark, index) {
        // Browsers show a title late, and only to the mouse.
        var title = mark.querySelector('title');
        mark.setAttribute('aria-label', title.textContent);
        mark.setAttribute('tabindex', index ? '-1' : '0');
        title.remove();
      });
    });
    root.querySelectorAll('figcaption button').forEach(function (button) {
      button.hidden = false;
      button.addEventListener('click', function () { downloadPng(button.previousElementSibling); });
    });
  }
  prepareCharts(document);

  // Not every browser expands a collapsed section when a link points into it.
  function reveal(hash) {
    var target = document.getElementById(hash.slice(1));
    var details = target && target.closest('details');
    if (details) { details.open = true; target.scrollIntoView(); }
  }
  document.addEventListener('click', function (event) {
    var link = event.target.closest('a[href^="#"]');
    if (link) { reveal(link.hash); }
  });
  reveal(location.hash);

  // The PNG is the SVG file, at a size that fills a slide.
  function downloadPng(svg) {
    var image = new Image();
    image.onload = function () {
      var canvas = document.createElement('canvas');
      canvas.width = 3 * image.width;
      canvas.height = 3 * image.height;
      canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
      var link = document.createElement('a');
      link.download = svg.download.replace(/svg$/, 'png');
      link.href = canvas.toDataURL('image/png');
      link.click();
    };
    image.src = svg.href;
  }

  startReview(say, prepareCharts);

  var chooser = document.getElementById('chooser');
  if (!chooser) { return; }
  var form = chooser.querySelector('fieldset');
  var rows = Array.from(chooser.querySelectorAll('tbody tr'));

  var ORDER = ['yes', 'unconfirmed', 'no'];

  // A requirement counts as met only if it was measured. Choices.java writes the facts.
  function judge(facts, wanted) {
    var misses = facts.failed ? [facts.failed] : [];
    var doubts = [];
    var remarks = [];
    [['crashes', 'crashes', 'survives too few crashes'],
      ['losses', 'disk losses', 'survives too few disk losses'],
      ['power', 'power loss', 'can lose records to a power loss']].forEach(function ([key, name, miss]) {
      var isMeasured = facts[key + 'Measured'] === 'true';
      if (Number(facts[key]) < wanted[key]) {
        misses.push(miss + (isMeasured ? '' : ' (in theory)'));
      } else if (wanted[key] > 0 && !isMeasured) {
        doubts.push(name + ' not measured');
      }
    });
    [['stall', 'follower stall'], ['budget', 'p99']].forEach(function ([key, name]) {
      if (Number.isNaN(wanted[key])) { return; }
      var isOver = Number(facts[key + 'Low']) > wanted[key];
      if (!facts[key + 'Low']) {
        doubts.push(name + ' not measured');
      } else if (facts[key + 'Doubt']) {
        doubts.push(name + (isOver ? ' over budget, but ' : ' is unreliable: ') + facts[key + 'Doubt']);
      } else if (isOver) {
        misses.push(name + ' over budget');
      } else if (Number(facts[key + 'High']) > wanted[key]) {
        doubts.push(name + ' may exceed the budget');
      } else if (facts[key + 'Remark']) {
        remarks.push(name + ' ' + facts[key + 'Remark']);
      }
    });
    if (misses.length) { return ['no', 'No: ' + misses.join(', ')]; }
    if (doubts.length) { return ['unconfirmed', 'Unconfirmed: ' + doubts.join(', ')]; }
    return ['yes', remarks.length ? 'Yes (' + remarks.join('; ') + ')' : 'Yes'];
  }

  function countMachines(row, failures) {
    var replicas = Number(row.dataset.replicas);
    var servers = row.dataset.service ? 2 * failures + 1 : 0;
    var cell = row.querySelector('[data-label=Machines]');
    row.dataset.machines = replicas + servers;
    if (servers) {
      cell.firstChild.textContent = replicas + servers;
      cell.lastChild.textContent = replicas + ' + ' + servers + ' ' + row.dataset.service;
    }
  }

  function choose() {
    var invalid = form.querySelector('input:invalid');
    var wanted = {};
    var counts = { yes: 0, unconfirmed: 0, no: 0 };
    form.querySelectorAll('input').forEach(function (input) {
      wanted[input.name] = input.type === 'checkbox' ? Number(input.checked) : input.valueAsNumber;
    });
    rows.forEach(function (row) {
      var verdict = invalid ? ['no', ''] : judge(row.dataset, wanted);
      row.dataset.verdict = verdict[0];
      row.lastChild.textContent = verdict[1];
      counts[verdict[0]]++;
      if (!invalid) { countMachines(row, Math.max(wanted.crashes, wanted.losses)); }
    });
    rows[0].parentNode.append(...rows.slice().sort(function (a, b) {
      return ORDER.indexOf(a.dataset.verdict) - ORDER.indexOf(b.dataset.verdict)
        || a.dataset.machines - b.dataset.machines;
    }));
    form.querySelector('output').textContent = invalid
      ? invalid.parentNode.textContent.trim() + ': ' + invalid.validationMessage
      : 'Designs that qualify: ' + counts.yes + ' of ' + rows.length + '.'
        + (counts.unconfirmed ? ' Unconfirmed: ' + counts.unconfirmed + '.' : '');
  }

  chooser.querySelector('thead tr').append(
    Object.assign(document.createElement('th'), { scope: 'col', className: 'verdict', textContent: 'Qualifies' }));
  rows.forEach(function (row) { Object.assign(row.insertCell(), { className: 'verdict' }).dataset.label = 'Qualifies'; });
  form.hidden = false;
  form.addEventListener('input', choose);
  window.addEventListener('pageshow', choose);
  choose();
}());
