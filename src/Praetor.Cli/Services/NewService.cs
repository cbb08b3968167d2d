using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Praetor.Cli.Services;

/// <summary>A service instance as the flags of <c>services add</c> describe it.</summary>
internal sealed record NewService
{
    /// <summary>The key of the metadata that marks a registration as one of <c>services add</c>.</summary>
    public const string MetaKey = "praetor-services-add";

    // The sidecar's user is mesh-ID, and systemd allows 31 characters.
    private const int MeshIdLengthMax = 26;

    // The longest label in DNS.
    private const int NameLengthMax = 63;

    // A sidecar is not root, and cannot listen on lower ports.
    private const int UpstreamPortMin = 1024;

    public required string Name { get; init; }

    public required string Id { get; init; }

    /// <summary>0 for a service that does not listen.</summary>
    public long Port { get; init; }

    /// <summary>An http, https or tcp URL; empty for no check.</summary>
    public string Check { get; init; } = "";

    public bool IsInMesh { get; init; }

    public IReadOnlyList<Upstream> Upstreams { get; init; } = [];

    /// <summary>Whether a text can be a service identity, and part of the names of a unit, a user and a file.</summary>
    public static bool IsName(string text) =>
        text.Length is > 0 and <= NameLengthMax
        && text.All(static it => char.IsAsciiLetterLower(it) || char.IsAsciiDigit(it) || it is '-' or '_')
        && char.IsAsciiLetterOrDigit(text[0])
        && char.IsAsciiLetterOrDigit(text[^1]);

    /// <summary>Why the flags describe no service; null if they do.</summary>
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

        if (IsInMesh && Id.Length > MeshIdLengthMax)
        {
            return $"With -mesh, the ID can have at most {MeshIdLengthMax} characters, because it is part of the sidecar's user name. Pass a shorter -id.";
        }

        return FaultOfUpstreams();
    }

    // The keys belong to Consul's API, and must not follow the names of these properties.
#pragma warning disable CA1507

    /// <summary>The JSON of the registration.</summary>
    /// <param name="token">The secret with which the agent syncs the service; empty without ACLs.</param>
    public byte[] Definition(string token)
    {
        var definition = new JsonObject
        {
            ["ID"] = Id,
            ["Name"] = Name,
            ["Port"] = Port,
            ["Token"] = token,
            ["Meta"] = new JsonObject { [MetaKey] = "true" },
        };
        if (CheckUrl() is { } url)
        {
            var (kind, target) = url.Scheme == "tcp" ? ("TCP", url.Authority) : ("HTTP", Check);
            definition["Check"] = new JsonObject { [kind] = target, ["Interval"] = "10s" };
        }

        if (IsInMesh)
        {
            var proxy = new JsonObject { ["Upstreams"] = new JsonArray([.. Upstreams.Select(JsonOf)]) };
            definition["Connect"] = new JsonObject { ["SidecarService"] = new JsonObject { ["Proxy"] = proxy } };
        }

        return Encoding.UTF8.GetBytes(definition.ToJsonString());
    }

#pragma warning restore CA1507

    private static JsonNode JsonOf(Upstream upstream) =>
        new JsonObject { ["DestinationName"] = upstream.Service, ["LocalBindPort"] = upstream.Port };

    private Uri? CheckUrl() =>
        Uri.TryCreate(Check, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https" } or { Scheme: "tcp", Port: > 0, PathAndQuery: "/" }
            ? url
            : null;

    private string? FaultOfUpstreams()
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
        /// <summary>Reads <c>NAME:PORT</c>; null if the text has another form.</summary>
        public static Upstream? Of(string text) =>
            text.Split(':') is [{ Length: > 0 } name, var digits]
            && ushort.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var port)
                ? new Upstream(name, port)
                : null;
    }
}
