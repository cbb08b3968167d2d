/** The first few tags and the number of the others, for one line of a table. */
export function Tags({ tags, shownMax = 4 }: { tags: readonly string[] | null; shownMax?: number }) {
  const all = [...new Set(tags)];
  if (all.length === 0) return null;
  return (
    <span title={all.join(', ')}>
      {all.slice(0, shownMax).map((tag) => (
        <span key={tag} className="tag">
          {tag}
        </span>
      ))}
      {all.length > shownMax && <span className="muted small">+{all.length - shownMax}</span>}
    </span>
  );
}
