// The search runs in the browser. Each setting, flag, field and metric in the reference is a result of its own.
import Slugger from 'github-slugger';

/** Gives an anchor to each row of a reference table that starts with an identifier. */
export function rowAnchors(md) {
  md.core.ruler.push('row-anchors', ({ tokens, env }) => {
    if (!env.relativePath?.startsWith('docs/reference/')) return;
    const slugger = new Slugger();
    tokens.forEach((token, index) => {
      const first = token.type === 'tr_open' && tokens[index + 2].children[0];
      if (first?.type !== 'code_inline') return;
      token.attrSet('id', slugger.slug(`row-${first.content.split(/[ =]/)[0].replaceAll('.', '-')}`));
    });
  });
}

export const search = {
  provider: 'local',
  options: {
    // The detailed view can show excerpts only for real headings.
    detailedView: false,
    // VitePress indexes the text below each heading, so the index gets a heading for each row that has an anchor.
    _render: (source, env, md) =>
      md
        .render(source, env)
        .replace(/<tr id="([^"]+)">\s*<td[^>]*><code[^>]*>(.*?)<\/code>/g, '<h6>$2<a href="#$1"></a></h6>'),
    // VitePress sends these functions to the browser as text, so they cannot use anything else in this file.
    miniSearch: {
      // The index has max_stale as well as max and stale. A query for max_stale matches only the whole identifier.
      options: {
        tokenize: (text) => (text.match(/\w+/g) ?? []).flatMap((word) => [...new Set([word, ...word.split('_')])]),
      },
      searchOptions: {
        tokenize: (text) => text.match(/\w+/g) ?? [],
        combineWith: 'AND',
        fuzzy: (term) => (term.length > 5 && !term.includes('_') ? 1 : 0),
        // Most visitors are users, so pages for contributors come last.
        boostDocument: (id) => {
          if (/^\/(docs\/(internals|decisions|contribute|testing)|tests|bench|eng)/.test(id)) return 0.2;
          return /^\/docs\/(get-started|concepts|howto|troubleshooting)/.test(id) ? 1.5 : 1;
        },
      },
    },
  },
};
