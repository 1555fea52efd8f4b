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

  startReview(say);
}());
