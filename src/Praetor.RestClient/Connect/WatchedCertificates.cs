using Praetor.Foundation.Wire;

namespace Praetor.RestClient.Connect;

/// <summary>
/// The root certificates of the mesh as watch handlers receive them, with the fields of Consul's Go client.
/// </summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record WatchedRoots
{
    public string ActiveRootID { get; init; } = "";

    public string TrustDomain { get; init; } = "";

    public IReadOnlyList<WatchedRoot>? Roots { get; init; }
}

/// <summary>One root certificate in <see cref="WatchedRoots"/>.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record WatchedRoot
{
    public string ID { get; init; } = "";

    public string Name { get; init; } = "";

    /// <summary>The root certificate, in PEM.</summary>
    public string RootCert { get; init; } = "";

    public bool Active { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }
}
