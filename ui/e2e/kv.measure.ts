import { buildAgentUrl } from './clusters/Clusters';
import { test } from './fixtures';
import { load, react, report } from './timing';

// All keys are in one folder, which gives the most rows. The store of dc2 has no others.
test('100,000 keys', async ({ page, clusters }) => {
  const agent = buildAgentUrl(clusters.agent('dr-1'));
  const formatName = (n: number) => `setting-${String(n).padStart(6, '0')}`;
  for (let start = 0; start < 100_000; start += 125)
    await clusters.put(
      `${agent}/v1/txn`,
      Array.from({ length: 125 }, (_, n) => ({ KV: { Verb: 'set', Key: `large/${formatName(start + n)}` } })),
    );

  const tree = page.locator('.kv-tree');
  await report('tree', () => load(page, `${agent}/ui/dc2/kv`, '100,000 keys'));
  await report('open the folder', async () => {
    await tree.press('ArrowLeft');
    return react(page, () => page.keyboard.press('ArrowRight'), formatName(0));
  });
  await report('scroll to a far key', (n) =>
    react(
      page,
      () => tree.evaluate((list, part) => list.scrollTo(0, list.scrollHeight * part), (n + 1) / 10),
      formatName((n + 1) * 10_000),
    ),
  );
  await report('search', (n) =>
    react(page, () => page.locator('[type="search"]').fill(`9000${n}`), formatName(90_000 + n)),
  );
  await clusters.send('DELETE', `${agent}/v1/kv/large/?recurse`);
});
