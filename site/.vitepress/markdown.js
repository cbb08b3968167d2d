/** Renders Markdown that was written for the repository, and therefore does not escape Vue's syntax. */
export function plainMarkdown(md) {
  const { rules } = md.renderer;
  const { fence, text, code_inline: code } = rules;
  // Vue would evaluate the {{ actions }} of Go templates.
  const escapeBraces = (html) => html.replaceAll('{{', '&#123;&#123;');

  rules.text = (...args) => escapeBraces(text(...args));
  // A long identifier may wrap after a dot, a slash or an underscore. A short flag must not wrap after a dash.
  rules.code_inline = (...args) =>
    escapeBraces(code(...args))
      .replace(/^<code>(?=-[^ <]{1,32}<)/, '<code class="flag">')
      .replace(/[\w./]{22,}/g, (name) => name.replace(/\w[._/]/g, '$&<wbr>'));
  rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index];
    if (info !== 'mermaid') return fence(tokens, index, ...rest);
    return `<MermaidDiagram source="${encodeURIComponent(content)}" />`;
  };
  md.core.ruler.push('label-cells', labelCells);
}

/** Gives each table cell the title of its column. On a phone, the style sheet shows a row as a list of labelled values. */
function labelCells({ tokens }) {
  let titles = [];
  let column = 0;
  tokens.forEach((token, index) => {
    if (token.type === 'table_open') titles = [];
    if (token.type === 'tr_open') column = 0;
    if (token.type === 'th_open') titles.push(tokens[index + 1].content.replaceAll('`', ''));
    if (token.type === 'td_open') token.attrSet('data-label', titles[column++]);
  });
}
