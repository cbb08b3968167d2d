/** Shows the first few tags and a count of the remaining tags, to fit one table row. */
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
