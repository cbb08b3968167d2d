using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Tokens;

/// <summary>
/// Parses and merges the rules of tokens, and keeps the results. The keys are the texts of the rules, not IDs or
/// indexes, so an entry is never out of date, also after a snapshot is restored. From any thread.
/// </summary>
public sealed class RuleSets(bool allowsByDefault)
{
    // After an eviction, the rules are parsed and merged again when a new or changed token needs them.
    private const int GenerationSize = 1024;

    private readonly BoundedCache<string, IReadOnlyList<Rule>> _parsed = new(GenerationSize);
    private readonly BoundedCache<RuleSource[], RuleSet> _merged = new(GenerationSize, new ByTexts());

    public static bool HaveSameTexts(RuleSource[]? left, RuleSource[]? right) =>
        left is not null
        && right is not null
        && left.Select(static it => it.Text).SequenceEqual(right.Select(static it => it.Text));

    /// <summary>Fails if a policy cannot be parsed: skipping it would also skip its deny rules.</summary>
    public RpcResult<RuleSet> Get(RuleSource[] sources)
    {
        if (_merged.Find(sources) is { } known)
        {
            return known;
        }

        var all = new List<Rule>();
        foreach (var source in sources)
        {
            var rules = _parsed.Find(source.Text);
            if (rules is null && !PolicyParser.TryParse(source.Text, out rules, out var error))
            {
                return new RpcError(RpcErrorCode.Internal, $"failed to parse {GoQuote.Quote(source.Name)}: {error}");
            }

            all.AddRange(_parsed.Set(source.Text, rules));
        }

        return _merged.Set(sources, new RuleSet(all, allowsByDefault));
    }

    // EqualityComparer.Create would cost 300 KiB, because the native compiler would add its types for every comparer in
    // the program.
    private sealed class ByTexts : IEqualityComparer<RuleSource[]>
    {
        public bool Equals(RuleSource[]? x, RuleSource[]? y) => HaveSameTexts(x, y);

        public int GetHashCode(RuleSource[] sources) =>
            sources.Aggregate(0, static (hash, source) => HashCode.Combine(hash, source.Text));
    }
}
