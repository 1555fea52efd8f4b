/**
 * A document model and its renderers for HTML, Markdown and the terminal. The model holds plain
 * text only; each renderer escapes that text for its own format. A document renders to the same
 * bytes in every locale. Start with {@code Document}.
 */
@NullMarked
package io.rvi.bench.render;

import org.jspecify.annotations.NullMarked;
