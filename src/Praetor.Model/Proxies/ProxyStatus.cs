using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>How one proxy stands with its configuration: a row of <c>/v1/praetor/proxies</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ProxyStatus
{
    /// <summary>It is registered with this agent, and has no xDS stream.</summary>
    public const string Disconnected = "disconnected";

    /// <summary>It gets nothing new, for the first of its notes.</summary>
    public const string Waiting = "waiting";

    /// <summary>It has not yet acknowledged the last response.</summary>
    public const string Updating = "updating";

    /// <summary>It has rejected a response.</summary>
    public const string Rejecting = "rejecting";

    /// <summary>It has all that it has asked for.</summary>
    public const string Current = "current";

    /// <summary>The ID of its service, as its stream names it.</summary>
    public string ID { get; init; } = "";

    public string Node { get; init; } = "";

    /// <summary>Its destination, or a gateway's own service; empty while its registration is not known.</summary>
    public string Service { get; init; } = "";

    public string Kind { get; init; } = "";

    /// <summary>The program and its version, such as <c>envoy 1.26.6</c>.</summary>
    public string Build { get; init; } = "";

    /// <summary>One of the constants above.</summary>
    public string State { get; init; } = "";

    /// <summary>Why it waits, what it has rejected and what its configuration lacks, for people.</summary>
    public IReadOnlyList<string>? Notes { get; init; }

    /// <summary>The key that has signed the last leaf certificate which a sidecar has acknowledged; empty before that, and for gateways.</summary>
    public string SigningKeyID { get; init; } = "";

    /// <summary>When that certificate expires.</summary>
    public GoTime ValidBefore { get; init; } = GoTime.Zero;

    /// <summary>What a built-in proxy has last reported; null for nothing. Readers get only sums, which have rights of their own.</summary>
    [JsonField(Ignore = true)]
    public IReadOnlyList<CallCount>? Traffic { get; init; }

    public ProxyStatus WithoutTraffic() => Traffic is null ? this : this with { Traffic = null };

    /// <summary>Its characters, and an allowance for each text: about half of its bytes in memory.</summary>
    public long Size() =>
        new[] { ID, Node, Service, Kind, Build, State, SigningKeyID }
            .Concat(Notes ?? [])
            .Sum(static it => it.Length + 32L) + (Traffic ?? []).Sum(static it => it.Size());
}
