using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Chains;

/// <summary>
/// Makes the splitter nodes of one chain, in three passes: <see cref="Add"/> follows the entries, <see cref="CheckCycles"/> looks for a
/// splitter that leads to itself, and <see cref="Flatten"/> replaces splits that lead to splitters.
/// </summary>
internal sealed class ChainSplitters(Compilation compilation, ChainResolvers resolvers)
{
    /// <summary>How deep splitters may nest. People nest two or three; each level takes a frame of the stack.</summary>
    public const int DepthMax = 100;

    private readonly Dictionary<string, ChainNode> _nested = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ChainNode> _flat = new(StringComparer.Ordinal);

    /// <summary>Whether a key that <see cref="Add"/> returned is that of a splitter.</summary>
    public bool Has(string key) => _nested.ContainsKey(key);

    /// <summary>Adds the splitter of the target's service, or its resolver if it has none or the target is a subset. Returns the node's key.</summary>
    public string Add(TargetName target, int depth = 0)
    {
        if (target.Subset.Length > 0 || compilation.Entries.SplitterOf(target.Service) is not { } splitter)
        {
            return resolvers.Add(target);
        }

        var name = $"{target.Service}.{TargetName.Default}.{TargetName.Default}";
        var key = $"splitter:{name}";
        var node = new ChainNode { Type = "splitter", Name = name };
        // The node is noted before its splits are followed, so that a cycle ends here.
        if (IsWithinDepth(depth) && _nested.TryAdd(key, node))
        {
            List<ChainSplit> splits =
            [
                .. (splitter.Splits ?? [])
                    .TakeWhile(_ => !compilation.HasFailed)
                    .Select(split => Follow(split, target.Service, depth)),
            ];
            var balancer = splits
                .Select(split => compilation.Nodes.GetValueOrDefault(split.NextNode)?.LoadBalancer)
                .FirstOrDefault(static it => it?.IsHashBased() == true);
            _nested[key] = compilation.Counted(node with { LoadBalancer = balancer }) with { Splits = splits };
        }

        return key;
    }

    private bool IsWithinDepth(int depth)
    {
        if (depth >= DepthMax)
        {
            compilation.FailChain($"nests more than {DepthMax} splitters");
        }

        return !compilation.HasFailed;
    }

    private ChainSplit Follow(ServiceSplit split, string own, int depth)
    {
        var target = compilation.Own with
        {
            Service = split.Service.Length > 0 ? split.Service : own,
            Subset = split.ServiceSubset,
        };
        var next = target.Service == own ? resolvers.Add(target) : Add(target, depth + 1);
        return compilation.Counted(
            new ChainSplit
            {
                Definition = split,
                Weight = split.Weight,
                NextNode = next,
            }
        );
    }

    /// <summary>Fails if a splitter leads to itself. The search goes from the last node to the first, so that it names the cycle that Consul names.</summary>
    /// <param name="keys">The nodes at which the search begins.</param>
    /// <param name="path">The keys that lead to them: that of the router, or none.</param>
    public void CheckCycles(IEnumerable<string> keys, List<string> path)
    {
        var finished = new HashSet<string>(StringComparer.Ordinal);
        Visit(keys, 0);

        void Visit(IEnumerable<string> next, int depth)
        {
            foreach (var key in next.Reverse().Where(key => Has(key) && !finished.Contains(key)))
            {
                if (path.Contains(key))
                {
                    compilation.Fail($"detected circular reference: [{string.Join(" -> ", path.Append(key))}]");
                }

                if (!IsWithinDepth(depth))
                {
                    return;
                }

                path.Add(key);
                Visit((_nested[key].Splits ?? []).Select(static split => split.NextNode), depth + 1);
                path.RemoveAt(path.Count - 1);
                finished.Add(key);
            }
        }
    }

    /// <summary>The node of a splitter with splits that all lead to resolvers. Only for a chain without cycles.</summary>
    public ChainNode Flatten(string key)
    {
        if (!_flat.TryGetValue(key, out var node))
        {
            var splits = (_nested[key].Splits ?? [])
                .SelectMany(outer =>
                    Has(outer.NextNode)
                        ? (Flatten(outer.NextNode).Splits ?? []).Select(inner => Join(outer, inner))
                        : [outer]
                )
                .TakeWhile(_ => !compilation.HasFailed);
            _flat[key] = node = _nested[key] with { Splits = [.. splits] };
        }

        return node;
    }

    /// <summary>A request passes the outer split first and its response passes it last; the later change of a header wins.</summary>
    private ChainSplit Join(ChainSplit outer, ChainSplit inner)
    {
        var (first, last) = (outer.Definition ?? ServiceSplit.Empty, inner.Definition ?? ServiceSplit.Empty);
        var requests = (first.RequestHeaders, last.RequestHeaders);
        var responses = (last.ResponseHeaders, first.ResponseHeaders);
        compilation.StopsConsul |= HeaderMerge.StopsConsul(requests) || HeaderMerge.StopsConsul(responses);

        // Both inputs count, and not the result: the merge drops repeated headers, and has still read them.
        compilation.Counted(outer);
        return compilation.Counted(inner) with
        {
            Weight = ServiceSplit.Rounded(outer.Weight * inner.Weight / 100f),
            Definition = last with
            {
                RequestHeaders = HeaderMerge.Of(requests),
                ResponseHeaders = HeaderMerge.Of(responses),
            },
        };
    }
}
