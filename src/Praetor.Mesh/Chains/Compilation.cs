using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.Chains;

namespace Praetor.Mesh.Chains;

/// <summary>Why a discovery chain is compiled.</summary>
internal enum ChainPurpose
{
    /// <summary>The chain is returned to a proxy or to another client.</summary>
    Proxy,

    /// <summary>The chain validates a change of a config entry.</summary>
    Check,

    /// <summary>
    /// Validates a chain that exceeds a limit. A committed log entry must have the result that it has in Consul, so no
    /// limit applies. Splitters are not flattened: that step finds no errors, and its cost can be exponential.
    /// </summary>
    UnboundedCheck,
}

/// <summary>
/// What the parts of the compiler share while they compile one chain: the inputs, the nodes, the protocol, the size so
/// far and the first error.
/// </summary>
internal sealed class Compilation(EntrySet entries, DiscoveryChainRequest request, ChainPurpose purpose)
{
    // For each target ID, the first service that has used it.
    private readonly Dictionary<string, string> _owners = new(StringComparer.Ordinal);

    public EntrySet Entries => entries;

    /// <summary>
    /// Whether the chain decides about a write of a config entry. It must then be compiled exactly as Consul compiles
    /// it.
    /// </summary>
    public bool IsCheck => purpose != ChainPurpose.Proxy;

    /// <summary>Whether the limits on size and depth apply.</summary>
    public bool IsBounded => purpose != ChainPurpose.UnboundedCheck;

    /// <summary>Whether <see cref="Fault"/> comes from one of these limits, which Consul does not have.</summary>
    public bool ExceedsLimit { get; private set; }

    public DiscoveryChainRequest Request => request;

    /// <summary>The service of the chain, in the datacenter for which it is compiled.</summary>
    public TargetName Own { get; } = new() { Service = request.Name, Datacenter = request.EvaluateInDatacenter };

    /// <summary>The nodes so far, by key.</summary>
    public SortedDictionary<string, ChainNode> Nodes { get; } = new(StringComparer.Ordinal);

    /// <summary>The protocol of the first visited service. It is empty until a service is visited.</summary>
    public string Protocol { get; private set; } = "";

    /// <summary>
    /// Why the chain cannot be compiled. Once it is set, all loops stop and their results are discarded.
    /// </summary>
    public string? Fault { get; private set; }

    /// <summary>
    /// The bytes charged so far for the chain and its resolution steps. The compile time is proportional to this value.
    /// </summary>
    public long Bytes { get; private set; }

    /// <summary>
    /// Whether a Consul 1.16 server crashes when it compiles the chain. See <see cref="HeaderMerge.StopsConsul"/>.
    /// </summary>
    public bool StopsConsul { get; set; }

    public bool HasFailed => Fault is not null;

    /// <summary>
    /// The ID of a target in this chain. Consul's ID of the subset <c>api</c> of <c>shop</c> is also that of the
    /// service <c>api.shop</c>, so one would receive the other's traffic. In a chain for a proxy, the later of the two
    /// gets a suffix.
    /// </summary>
    public string AssignId(TargetName name)
    {
        var id = name.Id;
        return IsCheck || _owners.TryAdd(id, name.Service) || _owners[id] == name.Service ? id : $"{id}~{name.Service}";
    }

    public void Fail(string fault) => Fault ??= fault;

    /// <summary>Fails with an error that begins with the chain's name and continues with the given text.</summary>
    public void FailChain(string predicate) => Fail($"discovery chain {GoQuote.Quote(request.Name)} {predicate}");

    /// <summary>Fails because of a limit, if limits apply.</summary>
    public void FailForLimit(string predicate)
    {
        if (IsBounded && !HasFailed)
        {
            ExceedsLimit = true;
            FailChain(predicate);
        }
    }

    /// <summary>Checks that a service has the chain's protocol. The first service sets that protocol.</summary>
    public void Meet(string service)
    {
        var protocol = Protocols.Resolve(entries, service);
        Count(protocol.Length);
        if (Protocol.Length == 0)
        {
            Protocol = protocol;
        }
        else if (protocol != Protocol)
        {
            FailChain(
                $"uses inconsistent protocols; service {GoQuote.Quote(service)} has {GoQuote.Quote(protocol)} which is not {GoQuote.Quote(Protocol)}"
            );
        }
    }

    /// <summary>Counts a part against <see cref="SizeLimits.DiscoveryChains.Bytes"/>, and returns it.</summary>
    public T Counted<T>(T part)
        where T : IWireRecord<T>
    {
        if (IsBounded)
        {
            Count(WireRecords.GetLength(part));
        }

        return part;
    }

    public void Count(long bytes)
    {
        Bytes += bytes;
        if (Bytes > SizeLimits.DiscoveryChains.Bytes)
        {
            FailForLimit($"is larger than {SizeLimits.DiscoveryChains.Bytes} bytes");
        }
    }
}
