using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Services;

namespace Praetor.Cli.Services;

/// <summary>A service instance as the flags of <c>services add</c> describe it.</summary>
internal sealed record NewService : INewInstance
{
    /// <summary>The metadata key that marks the registrations of <c>services add</c> and <c>gateway add</c>.</summary>
    public const string MetaKey = "praetor-services-add";

    // Ends the notes of a check whose URL has credentials.
    private const string CredentialsMark = " with credentials";

    // The longest label in DNS.
    private const int NameLengthMax = 63;

    // A sidecar is not root, and cannot listen on lower ports.
    private const int UpstreamPortMin = 1024;

    public required string Name { get; init; }

    public required string Id { get; init; }

    /// <summary>Empty for the address of the node.</summary>
    public string Address { get; init; } = "";

    /// <summary>0 for a service that does not listen.</summary>
    public long Port { get; init; }

    /// <summary>An http, https or tcp URL; empty for no check.</summary>
    public string Check { get; init; } = "";

    /// <summary>They apply to <see cref="Check"/>.</summary>
    public Thresholds Thresholds { get; init; }

    /// <summary>The sidecar inherits the tags and the metadata, so the subsets of the mesh can select by them.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>The metadata without <see cref="MetaKey"/>.</summary>
    public ImmutableSortedDictionary<string, string> Meta { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public bool IsInMesh { get; init; }

    /// <summary>The protocol for the <c>service-defaults</c> config entry; empty to leave that config entry alone.</summary>
    public string Protocol { get; init; } = "";

    public IReadOnlyList<Upstream> Upstreams { get; init; } = [];

    /// <summary>The weights that an update must keep, because the web UI can change them.</summary>
    public Weights? Weights { get; init; }

    /// <summary>
    /// The first check of a sidecar connects to its port. The second repeats the health of the service, which may not
    /// be running yet.
    /// </summary>
    public string? ProxyCheckId => IsInMesh ? $"service:{Id}-sidecar-proxy:1" : null;

    public IEnumerable<IPEndPoint> ProxyAddresses =>
        Upstreams.Select(static it => new IPEndPoint(IPAddress.Loopback, it.Port));

    /// <summary>
    /// An agent does not reveal the target of a check, so the check's notes repeat the URL without its credentials.
    /// </summary>
    private string CheckNote =>
        CheckUrl() is { } url
            ? url.GetComponents(UriComponents.AbsoluteUri & ~UriComponents.UserInfo, UriFormat.UriEscaped)
                + (url.UserInfo.Length > 0 ? CredentialsMark : "")
                + Thresholds.Note
            : "";

    /// <summary>
    /// Reads a registered service back, without its check. The agent has merged config entries into the sidecar, so a
    /// copy of the whole sidecar would override their later changes. The upstreams that they add have no port.
    /// </summary>
    public static NewService FromRegistered(AgentService service, AgentServiceProxy? sidecar) =>
        new()
        {
            Name = service.Service,
            Id = service.ID,
            Address = service.Address,
            Port = service.Port,
            Weights = service.Weights,
            Tags = service.Tags ?? [],
            Meta = (service.Meta?.Where(static it => it.Key != MetaKey) ?? []).ToImmutableSortedDictionary(
                StringComparer.Ordinal
            ),
            IsInMesh = sidecar is not null,
            Upstreams =
            [
                .. from it in sidecar?.Upstreams ?? []
                where it.LocalBindPort > 0
                select new Upstream(it.DestinationName, it.LocalBindPort),
            ],
        };

    /// <summary>Returns the URL of a registered check, or null if the URL has credentials, which cannot be read.</summary>
    public static string? ReadCheck(HealthCheck check) =>
        Thresholds.Split(check.Notes).Target is var url && url.EndsWith(CredentialsMark, StringComparison.Ordinal)
            ? null
            : url;

    /// <summary>
    /// Whether the text is valid as a service identity, and within the names of a systemd unit, a user and a file.
    /// </summary>
    public static bool IsName(string text) =>
        text.Length is > 0 and <= NameLengthMax
        && text.All(static it => char.IsAsciiLetterLower(it) || char.IsAsciiDigit(it) || it is '-' or '_')
        && char.IsAsciiLetterOrDigit(text[0])
        && char.IsAsciiLetterOrDigit(text[^1]);

    /// <summary>Returns an error if the flags are invalid, or null.</summary>
    public string? Fault()
    {
        if (!IsName(Name) || !IsName(Id))
        {
            return $"The name and the ID must consist of up to {NameLengthMax} lowercase letters, digits, '-' and '_', and must begin and end with a letter or digit.";
        }

        if (Port is < 0 or > ushort.MaxValue)
        {
            return "-port must be between 0 and 65535.";
        }

        if (Check.Length > 0 && CheckUrl() is null)
        {
            return "-check must be a URL that starts with http:// or https://, or tcp://HOST:PORT.";
        }

        if (Protocol.Length > 0 && !(IsInMesh && ServiceProtocol.IsKnown(Protocol)))
        {
            return "-protocol requires -mesh, and must be tcp, http, http2 or grpc.";
        }

        if (IsInMesh && Id.Length > ProxyUnit.IdLengthMax)
        {
            return $"With -mesh, the ID can have at most {ProxyUnit.IdLengthMax} characters, because it is part of the sidecar's user name. Pass a shorter -id.";
        }

        if (IsInMesh && Address.Length > 0)
        {
            return "-address cannot be used with -mesh. The mesh reaches an external service through a terminating gateway.";
        }

        if (Address.Length > 0 && Uri.CheckHostName(Address) == UriHostNameType.Unknown)
        {
            return "-address must be an IP address or a host name.";
        }

        return ValidateLabels() ?? ValidateUpstreams();
    }

    public AclToken TokenFor(string node) =>
        new()
        {
            Description = $"Service {Id} on {node}, for `praetor services add`",
            ServiceIdentities = [new() { ServiceName = Name }],
        };

    public Differences CompareWith(RegisteredInstance existing)
    {
        var before = FromRegistered(existing.Service, existing.Sidecar);
        var check = existing.Check is { Notes: "" } ? "unknown" : existing.Check?.Notes;
        return new Differences()
            .Compare("the name", before.Name, Name)
            .Compare("-address", before.Address, Address)
            .Compare("-port", before.Port, Port)
            .Compare("-check", check, CheckNote)
            .Compare("-tag", before.FormatTags(), FormatTags())
            .Compare("-meta", before.FormatMeta(), FormatMeta())
            .Compare("-mesh", before.IsInMesh, IsInMesh)
            .Compare("-upstream", before.FormatUpstreams(), FormatUpstreams());
    }

    public IEnumerable<string> Describe(string unit) =>
        IsInMesh ? [$"  Sidecar:   {unit} is listening", .. Upstreams.Select(DescribeUpstream)] : [];

    public string DescribeUpstream(Upstream upstream) =>
        $"  Upstream:  {upstream.Service} at 127.0.0.1:{upstream.Port}. To allow the calls, run `praetor intention create {ShellWord.QuoteArguments(Name, upstream.Service)}`.";

    // The keys belong to Consul's API, and must not follow the names of these properties.
#pragma warning disable CA1507

    public byte[] Definition(string token)
    {
        var definition = new JsonObject
        {
            ["ID"] = Id,
            ["Name"] = Name,
            ["Address"] = Address,
            ["Port"] = Port,
            ["Weights"] = WeightsJson(),
            ["Token"] = token,
            ["Tags"] = new JsonArray([.. Tags.Select(static it => (JsonNode)it)]),
            ["Meta"] = new JsonObject(
                Meta.SetItem(MetaKey, RegisteredInstance.DeriveFingerprint(token))
                    .Select(static it => KeyValuePair.Create<string, JsonNode?>(it.Key, it.Value))
            ),
        };
        if (CheckUrl() is { } url)
        {
            var (kind, target) = url.Scheme == "tcp" ? ("TCP", url.Authority) : ("HTTP", Check);
            definition["Check"] = new JsonObject
            {
                [kind] = target,
                ["Interval"] = "10s",
                ["Notes"] = CheckNote,
                ["SuccessBeforePassing"] = Thresholds.Successes ?? 0,
                ["FailuresBeforeCritical"] = Thresholds.Failures ?? 0,
            };
        }

        if (IsInMesh)
        {
            var proxy = new JsonObject { ["Upstreams"] = new JsonArray([.. Upstreams.Select(ToUpstreamJson)]) };
            var sidecar = new JsonObject { ["Proxy"] = proxy, ["Weights"] = WeightsJson() };
            definition["Connect"] = new JsonObject { ["SidecarService"] = sidecar };
        }

        return Encoding.UTF8.GetBytes(definition.ToJsonString());
    }

#pragma warning restore CA1507

    private string FormatUpstreams() =>
        string.Join(' ', Upstreams.Select(static it => $"{it.Service}:{it.Port}").Order(StringComparer.Ordinal));

    private string FormatTags() => string.Join(", ", Tags.Order(StringComparer.Ordinal));

    private string FormatMeta() => string.Join(", ", Meta.Select(static it => $"{it.Key}={it.Value}"));

    private JsonObject? WeightsJson() =>
        Weights is { } it ? new() { ["Passing"] = it.Passing, ["Warning"] = it.Warning } : null;

    private static JsonNode ToUpstreamJson(Upstream upstream) =>
        new JsonObject { ["DestinationName"] = upstream.Service, ["LocalBindPort"] = upstream.Port };

    public Uri? CheckUrl() =>
        Uri.TryCreate(Check, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https" } or { Scheme: "tcp", Port: > 0, PathAndQuery: "/" }
            ? url
            : null;

    private string? ValidateLabels()
    {
        if (Tags.Contains(""))
        {
            return "-tag cannot be empty.";
        }

        if (Meta.ContainsKey(MetaKey))
        {
            return $"-meta cannot set {MetaKey}, because the command sets that key itself.";
        }

        return MetadataRules.ValidateService(ServiceKinds.Typical, Meta.Add(MetaKey, "")) is { } fault
            ? $"-meta is invalid: {fault}"
            : null;
    }

    private string? ValidateUpstreams()
    {
        if (Upstreams.Count > 0 && !IsInMesh)
        {
            return "-upstream requires -mesh.";
        }

        if (Upstreams.Any(static it => it.Port < UpstreamPortMin))
        {
            return $"The port of an upstream must be at least {UpstreamPortMin}, because the sidecar is not root.";
        }

        return Upstreams.Select(static it => (long)it.Port).Append(Port).Distinct().Count() <= Upstreams.Count
            ? "The service and each of its upstreams need different ports."
            : null;
    }

    /// <summary>A service that this one calls, and the local port on which the sidecar accepts those calls.</summary>
    internal sealed record Upstream(string Service, int Port)
    {
        /// <exception cref="CommandException">The text does not have the form <c>NAME:PORT</c>.</exception>
        public static Upstream Parse(string text) =>
            text.Split(':') is [{ Length: > 0 } name, var digits]
            && ushort.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var port)
                ? new Upstream(name, port)
                : throw new CommandException($"-upstream must have the form NAME:PORT, but is {text}.");
    }
}
