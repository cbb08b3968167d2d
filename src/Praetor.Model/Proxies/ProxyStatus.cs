using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>The xDS status of one proxy: a row of <c>/v1/praetor/proxies</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ProxyStatus
{
    /// <summary>The proxy is registered with this agent, and has no xDS stream.</summary>
    public const string Disconnected = "disconnected";

    /// <summary>The proxy gets no new configuration. Its first note gives the reason.</summary>
    public const string Waiting = "waiting";

    /// <summary>The proxy has not yet acknowledged the last response.</summary>
    public const string Updating = "updating";

    /// <summary>The proxy has rejected a response.</summary>
    public const string Rejecting = "rejecting";

    /// <summary>The proxy has all the configuration that it has requested.</summary>
    public const string Current = "current";

    /// <summary>The name by which the built-in proxy identifies its program in xDS.</summary>
    public const string BuiltIn = "praetor";

    /// <summary>The service ID of the proxy.</summary>
    public string ID { get; init; } = "";

    /// <summary>The name of the node on which the proxy is registered.</summary>
    public string Node { get; init; } = "";

    /// <summary>
    /// The service behind a sidecar, or the service name of a gateway. The name is empty while the registration is
    /// unknown.
    /// </summary>
    public string Service { get; init; } = "";

    /// <summary>The kind of the proxy, for example <c>connect-proxy</c> or <c>mesh-gateway</c>.</summary>
    public string Kind { get; init; } = "";

    /// <summary>The program and its version, such as <c>envoy 1.26.6</c>.</summary>
    public string Build { get; init; } = "";

    /// <summary>Whether a built-in proxy has another version than its agent, as after an upgrade.</summary>
    [JsonField(Ignore = true)]
    public bool IsOutdated { get; init; }

    /// <summary>
    /// The state of the proxy's configuration, which is <c>disconnected</c>, <c>waiting</c>, <c>updating</c>,
    /// <c>rejecting</c> or <c>current</c>.
    /// </summary>
    public string State { get; init; } = "";

    /// <summary>
    /// Messages that say what the proxy is waiting for, what it has rejected, and what its configuration lacks.
    /// </summary>
    public IReadOnlyList<string>? Notes { get; init; }

    /// <summary>
    /// The ID of the key that signed the last leaf certificate that a sidecar has acknowledged. The ID is empty for
    /// gateways.
    /// </summary>
    public string SigningKeyID { get; init; } = "";

    /// <summary>The expiry time of the last leaf certificate that a sidecar has acknowledged.</summary>
    public GoTime ValidBefore { get; init; } = GoTime.Zero;

    /// <summary>
    /// The traffic that a built-in proxy last reported, or null. Readers get only sums, which have a separate
    /// permission check.
    /// </summary>
    [JsonField(Ignore = true)]
    public IReadOnlyList<CallCount>? Traffic { get; init; }

    /// <summary>Whether the proxy reports <see cref="OpenInbound"/>. Only the proxy's own agent knows both.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(Ignore = true)]
    public bool CountsOpen { get; init; }

    /// <inheritdoc cref="ProxyTraffic.OpenInbound"/>
    [WireField(OmitEmpty = true)]
    [JsonField(Ignore = true)]
    public int OpenInbound { get; init; }

    /// <summary>Since when a disconnected proxy has had no stream. It is zero if a sidecar has never had one.</summary>
    [JsonField(Ignore = true)]
    public GoTime DisconnectedAt { get; init; } = GoTime.Zero;

    /// <summary>When the agent sent this status to the leader, by the agent's clock. It is zero before that.</summary>
    [JsonField(Ignore = true)]
    public GoTime ReportedAt { get; init; } = GoTime.Zero;

    /// <summary>Whether the proxy cannot open a port, or is a gateway whose configuration has no listener.</summary>
    [JsonField(Ignore = true)]
    public bool HasNoListener { get; init; }

    /// <summary>Whether a sidecar rejects every public listener that has its current intentions.</summary>
    [JsonField(Ignore = true)]
    public bool HasFrozenIntentions { get; init; }

    /// <summary>The inline certificate of an API gateway that expires first; null if there is none.</summary>
    [JsonField(Ignore = true)]
    public GatewayCertificate? Certificate { get; init; }

    public ProxyStatus WithoutTraffic() => Traffic is null ? this : this with { Traffic = null };

    /// <summary>
    /// Estimates the size as the number of characters plus an allowance for each string. This is about half of the
    /// bytes in memory.
    /// </summary>
    public long Size() =>
        new[] { ID, Node, Service, Kind, Build, State, SigningKeyID, Certificate?.Name ?? "" }
            .Concat(Notes ?? [])
            .Sum(static it => it.Length + 32L) + (Traffic ?? []).Sum(static it => it.Size());
}
