using Praetor.Foundation.Limits;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Chains;

/// <summary>
/// Builds the splitter nodes of one discovery chain, in three passes. <see cref="Add"/> follows the config entries,
/// <see cref="CheckCycles"/> looks for a splitter that leads to itself, and <see cref="Flatten"/> replaces the splits
/// that lead to other splitters.
/// </summary>
/// <remarks>
/// The first two passes use no recursion, because a committed log entry can nest splitters to any depth.
/// </remarks>
internal sealed class ChainSplitters(Compilation compilation, ChainResolvers resolvers)
{
    private readonly Dictionary<string, ChainNode> _nested = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ChainNode> _flat = new(StringComparer.Ordinal);

    /// <summary>Whether a key that <see cref="Add"/> returned belongs to a splitter.</summary>
    public bool Has(string key) => _nested.ContainsKey(key);

    /// <summary>
    /// Adds the splitter of the target's service, and returns the node's key. If the service has no splitter or the
    /// target is a subset, it adds the resolver instead.
    /// </summary>
    public string Add(TargetName target)
    {
        var open = new Stack<OpenSplitter>();
        var key = Enter(target, open);
        while (open.TryPeek(out var splitter))
        {
            if (splitter.Splits.Count < splitter.Definitions.Count && !compilation.HasFailed)
            {
                splitter.Splits.Add(Follow(splitter.Definitions[splitter.Splits.Count], splitter, open));
            }
            else
            {
                Finish(open.Pop());
            }
        }

        return key;
    }

    /// <summary>Returns the node of a splitter, whose splits can still lead to other splitters.</summary>
    public ChainNode GetNode(string key) => _nested[key];

    /// <summary>
    /// Returns the key of the target's node. A new splitter is pushed onto the stack, so that its splits are followed
    /// next.
    /// </summary>
    private string Enter(TargetName target, Stack<OpenSplitter> open)
    {
        if (target.Subset.Length > 0 || compilation.Entries.FindSplitter(target.Service) is not { } splitter)
        {
            return resolvers.Add(target);
        }

        if (open.Count >= SizeLimits.DiscoveryChains.SplitterDepth)
        {
            compilation.FailForLimit($"nests more than {SizeLimits.DiscoveryChains.SplitterDepth} splitters");
        }

        var name = FormatNodeName(target);
        var key = FormatKey(target);

        // The node is recorded before its splits are followed, so that the traversal of a cycle stops here.
        if (!compilation.HasFailed && _nested.TryAdd(key, new ChainNode { Type = "splitter", Name = name }))
        {
            open.Push(new OpenSplitter(key, splitter, target.Service));
        }

        return key;
    }

    private static string FormatNodeName(TargetName target) =>
        $"{target.Service}.{TargetName.Default}.{TargetName.Default}";

    private static string FormatKey(TargetName target) => $"splitter:{FormatNodeName(target)}";

    private ChainSplit Follow(ServiceSplit split, OpenSplitter splitter, Stack<OpenSplitter> open)
    {
        var target = compilation.Own with
        {
            Service = split.Service.Length > 0 ? split.Service : splitter.Service,
            Subset = split.ServiceSubset,
        };

        // The chain of "web" also finds the splitter "Web". As in Consul, a split to "Web" does not enter it again.
        var isOwn =
            target.Service == splitter.Service || (target.Service == splitter.Entry.Name && !Has(FormatKey(target)));
        var next = isOwn ? resolvers.Add(target) : Enter(target, open);
        return compilation.Counted(
            new ChainSplit
            {
                Definition = split,
                Weight = split.Weight,
                NextNode = next,
            }
        );
    }

    private void Finish(OpenSplitter splitter)
    {
        var balancer = splitter
            .Splits.Select(split => compilation.Nodes.GetValueOrDefault(split.NextNode)?.LoadBalancer)
            .FirstOrDefault(static it => it?.IsHashBased() == true);
        var node = compilation.Counted(_nested[splitter.Key] with { LoadBalancer = balancer });
        _nested[splitter.Key] = node with { Splits = splitter.Splits };
    }

    /// <summary>
    /// Fails the compilation if a splitter leads to itself. The search goes from the last node to the first, so that
    /// the error names the same cycle as Consul's error.
    /// </summary>
    /// <param name="keys">The nodes at which the search begins.</param>
    /// <param name="path">The keys that lead to those nodes: the router's key, or none.</param>
    public void CheckCycles(IEnumerable<string> keys, List<string> path)
    {
        var finished = new HashSet<string>(StringComparer.Ordinal);
        var entered = new HashSet<string>(StringComparer.Ordinal);

        // Null marks the end of the splits of the last splitter in the path.
        var pending = new Stack<string?>(keys);
        while (!compilation.HasFailed && pending.TryPop(out var key))
        {
            if (key is null)
            {
                finished.Add(path[^1]);
                path.RemoveAt(path.Count - 1);
            }
            else if (Has(key) && !finished.Contains(key))
            {
                path.Add(key);
                if (!entered.Add(key))
                {
                    compilation.Fail($"detected circular reference: [{string.Join(" -> ", path)}]");
                }

                pending.Push(null);
                foreach (var split in _nested[key].Splits ?? [])
                {
                    pending.Push(split.NextNode);
                }
            }
        }
    }

    /// <summary>
    /// Returns the node of a splitter in which all splits lead to resolvers. Call it only for a chain that is within
    /// the limits and has no cycle.
    /// </summary>
    /// <remarks>
    /// It visits the splitters in the order of <see cref="Add"/>, which has checked the depth of this recursion.
    /// </remarks>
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

    /// <summary>
    /// Combines two nested splits. A request passes the outer split first, and its response passes the outer split
    /// last. If both splits change a header, the later change wins.
    /// </summary>
    private ChainSplit Join(ChainSplit outer, ChainSplit inner)
    {
        var (first, last) = (outer.Definition ?? ServiceSplit.Empty, inner.Definition ?? ServiceSplit.Empty);
        var requests = (first.RequestHeaders, last.RequestHeaders);
        var responses = (last.ResponseHeaders, first.ResponseHeaders);
        compilation.StopsConsul |= HeaderMerge.StopsConsul(requests) || HeaderMerge.StopsConsul(responses);

        // The limit counts both inputs instead of the result, because the merge also reads the repeated headers that it
        // drops.
        compilation.Counted(outer);
        return compilation.Counted(inner) with
        {
            Weight = ServiceSplit.Rounded(outer.Weight * inner.Weight / 100f),
            Definition = last with
            {
                RequestHeaders = HeaderMerge.Merge(requests),
                ResponseHeaders = HeaderMerge.Merge(responses),
            },
        };
    }

    /// <summary>A splitter whose splits are being followed.</summary>
    private sealed record OpenSplitter(string Key, ServiceSplitter Entry, string Service)
    {
        public IReadOnlyList<ServiceSplit> Definitions => Entry.Splits ?? [];

        public List<ChainSplit> Splits { get; } = [];
    }
}
