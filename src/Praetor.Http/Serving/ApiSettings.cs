using System.Diagnostics.Metrics;
using System.Net;
using Praetor.Acl.Tokens;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Network;
using Praetor.Http.WebUi;

namespace Praetor.Http.Serving;

/// <summary>How the HTTP API behaves, from the agent's configuration.</summary>
public sealed record ApiSettings
{
    /// <summary>Divides the processors and the memory among the clients.</summary>
    public FairQueue Queue { get; init; } = FairQueue.OfProcess(TimeProvider.System);

    /// <summary>Whether JSON is always indented: in -dev mode.</summary>
    public bool IndentJson { get; init; }

    /// <summary>Whether a path with characters that don't print is refused.</summary>
    public bool RefuseUnprintablePaths { get; init; } = true;

    /// <summary><c>allow</c> or <c>deny</c>: what access control does where no rule decides.</summary>
    public string DefaultAclPolicy { get; init; } = "allow";

    /// <summary>Has the token of requests that present none; null if those are anonymous.</summary>
    public AgentTokens? AgentTokens { get; init; }

    /// <summary>Whether answers about other datacenters have the addresses that are used from there.</summary>
    public bool TranslateWanAddresses { get; init; }

    /// <summary>Headers of every answer.</summary>
    public IReadOnlyDictionary<string, string> ResponseHeaders { get; init; } =
        new SortedList<string, string>(StringComparer.OrdinalIgnoreCase);

    /// <summary>The largest value of a key, in bytes.</summary>
    public long KvValueSizeMax { get; init; } = SizeLimits.Requests.KvValueBytes;

    /// <summary>The largest body of a transaction, in bytes.</summary>
    public long TxnBodySizeMax { get; init; } = SizeLimits.Requests.TxnBodyBytes;

    /// <summary>The largest body of any other request, in bytes.</summary>
    /// <remarks>Far above every legitimate registration; it bounds what a client can make us hold.</remarks>
    public long BodySizeMax { get; init; } = SizeLimits.Requests.BodyBytes;

    /// <summary>How many bytes a request line may have, and all headers together.</summary>
    public int HeaderBytesMax { get; init; } = 1024 * 1024;

    /// <summary>How long clients and requests may take.</summary>
    public HttpTimeouts Timeouts { get; init; } = new();

    /// <summary>What paths must not begin with: those endpoints are closed.</summary>
    public IReadOnlyList<string> BlockedPrefixes { get; init; } = [];

    /// <summary>Where clients that change something must come from; empty for anywhere.</summary>
    public IReadOnlyList<IPNetwork> WritersFrom { get; init; } = [];

    /// <summary>The names that the <c>Host</c> of a request may have, without a port; empty for any.</summary>
    public IReadOnlyList<string> AllowedHosts { get; init; } = [];

    /// <summary>
    /// How many connections one client address may have; further ones are answered with status 429. 0 is no limit.
    /// </summary>
    public int ConnectionsPerClientMax { get; init; } = 200;

    /// <summary>Where the API is served with TLS too; null for nowhere.</summary>
    public HttpsListeners? Https { get; init; }

    /// <summary>The console for browsers; null if it is disabled.</summary>
    public WebUiFiles? WebUi { get; init; }

    /// <summary>Which connections are closed because the process has too many; null for none.</summary>
    public DescriptorLimit? Descriptors { get; init; }

    /// <summary>The agent's name, for labels of metrics.</summary>
    public string NodeName { get; init; } = "";

    /// <summary>Where measurements go; null if none are reported.</summary>
    public IMeterFactory? Meters { get; init; }

    /// <summary>Where requests and denials are logged; null for nowhere.</summary>
    public AuditedRequests? Audit { get; init; }
}
