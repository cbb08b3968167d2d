namespace Praetor.Client.Models;

/// <summary>
/// What a transaction has read or written, each kind in the order of its operations. Written keys have no values.
/// </summary>
public sealed class TransactionResult
{
    /// <summary>The results of each <see cref="KeyValueOperation"/>.</summary>
    public IReadOnlyList<KeyValueEntry> Keys { get; set; } = [];

    /// <summary>The results of each <see cref="NodeOperation"/>.</summary>
    public IReadOnlyList<CatalogNode> Nodes { get; set; } = [];

    /// <summary>The results of each <see cref="ServiceOperation"/>.</summary>
    public IReadOnlyList<ServiceInstance> Services { get; set; } = [];

    /// <summary>The results of each <see cref="CheckOperation"/>.</summary>
    public IReadOnlyList<CheckResult> Checks { get; set; } = [];
}
