using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Renderer.Queries;
using Praetor.RestClient;
using Praetor.Templates.Library;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Vault;

/// <summary>
/// A secret that is read, or that a write returns. Its lease is renewed for as long as Vault allows; then it is fetched
/// again. A leased secret is also fetched again when the Vault token changes.
/// </summary>
internal sealed class SecretQuery : Query
{
    private static readonly GoType Auth = Struct(
        "*dependency.SecretAuth",
        [
            .. Strings("ClientToken Accessor"),
            ("Policies", GoType.StringList),
            ("Metadata", StringMap),
            ("LeaseDuration", GoType.Int),
            ("Renewable", GoType.Bool),
        ]
    );

    private static readonly GoType Wrapping = Struct(
        "*dependency.SecretWrapInfo",
        ("Token", GoType.String),
        ("TTL", GoType.Int),
        ("CreationTime", TimeValues.TimeType),
        ("WrappedAccessor", GoType.String)
    );

    private static readonly GoType Secret = Struct(
        "*dependency.Secret",
        [
            .. Strings("RequestID LeaseID"),
            ("LeaseDuration", GoType.Int),
            ("Renewable", GoType.Bool),
            ("Data", GoType.AnyMap),
            ("Warnings", GoType.StringList),
            ("Auth", Auth),
            ("WrapInfo", Wrapping),
        ]
    );

    private readonly string _path;
    private readonly JsonObject? _pairs;
    private readonly SecretTimer _timer = new();
    private Lease? _lease;

    /// <param name="path">Without outer slashes.</param>
    /// <param name="pairs">What to write; null to read.</param>
    public SecretQuery(string path, JsonObject? pairs)
        : base(
            pairs is null ? $"vault.read({path})" : $"vault.write({path} -> {ComputeDigest(pairs)})",
            ServerKind.Vault
        ) => (_path, _pairs, IsSecret) = (path, pairs, true);

    /// <summary>Replaces the pairs in the name of a query: the name is logged, and the pairs may be secret.</summary>
    public static string ComputeDigest(JsonObject pairs) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(pairs.ToJsonString())), 0, 8);

    /// <summary>
    /// Converts a path for KV version 2 by inserting <c>directory</c> after the mount. The path is unchanged if it already
    /// has <c>data</c>, <c>metadata</c> or <c>subkeys</c> there.
    /// </summary>
    public static string VersionedPath(string path, string mount, string directory)
    {
        var rest = (path + "/").StartsWith(mount, StringComparison.Ordinal)
            ? path[Math.Min(mount.Length, path.Length)..]
            : null;
        return rest is null || rest.Split('/') is ["data" or "metadata" or "subkeys", _, ..] || rest == directory
            ? path
            : $"{mount}{directory}/{rest}";
    }

    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        var vault = servers.Vault;
        var hasLostOwner = await _timer.HasLostOwnerAsync(vault, cancellationToken);
        if (!hasLostOwner && _timer.FindPause(servers.Time) is { } rest)
        {
            return new Reading(null, index + 1, rest);
        }

        var lease = hasLostOwner ? null : _lease;
        _lease = null;
        if (lease is not null && await RenewAsync(vault, lease, cancellationToken) is { Ticks: > 0 } granted)
        {
            _lease = LeaseTimes.IsEnding(lease.Duration, granted) ? null : lease;
            return new Reading(null, index + 1, _timer.Schedule(LeaseTimes.UntilRenewal(granted), servers.Time));
        }

        var body = await FetchAsync(vault, cancellationToken);
        _lease = Parse(
            body,
            static json =>
                LeaseTimes.IsRenewable(json)
                    ? new Lease(
                        json.At("lease_id").Text(),
                        json.At("auth").At("client_token").Text(),
                        LeaseTimes.GetLease(json)
                    )
                    : null
        );
        var pause = _lease is { } fresh
            ? LeaseTimes.UntilRenewal(fresh.Duration)
            : Parse(body, json => vault.Times.UntilReading(json, servers.Time.GetUtcNow(), Random.Shared.NextDouble()));
        return new Reading(body, index + 1, _timer.Schedule(pause, servers.Time));
    }

    public override object? Decode(byte[] body) => Parse(body, static json => ReadRecord(Secret, json));

    /// <summary>
    /// Returns the new lease duration, or zero if Vault rejects the renewal. If Vault does not respond, it throws, and
    /// the retry fetches the secret again.
    /// </summary>
    private static async Task<TimeSpan> RenewAsync(VaultAccess vault, Lease lease, CancellationToken cancellationToken)
    {
        var body = new JsonObject { ["increment"] = (long)lease.Duration.TotalSeconds };
        var isToken = lease.Token.Length > 0;
        if (!isToken)
        {
            body["lease_id"] = lease.Id;
        }

        var response = await vault.SendAsync(
            isToken ? "auth/token/renew-self" : "sys/leases/renew",
            body,
            isToken ? lease.Token : null,
            cancellationToken
        );
        return response.Status == HttpStatusCode.OK ? Parse(response.Body, LeaseTimes.GetLease) : TimeSpan.Zero;
    }

    private async Task<byte[]> FetchAsync(VaultAccess vault, CancellationToken cancellationToken)
    {
        var mount = await vault.VersionedMountAsync(_path, cancellationToken);
        var path = mount is null ? _path : VersionedPath(_path, mount, "data");
        var body = mount is null || _pairs is null ? _pairs : new JsonObject { ["data"] = _pairs.DeepClone() };
        var token = await vault.TokenAsync(logsInAgain: false, cancellationToken);
        var response = await vault.SendAsync(path, body, token, cancellationToken);
        var secret =
            body is null && response.Status == HttpStatusCode.NotFound
                ? throw new ApiException($"no secret exists at {path}")
                : VaultAccess.GetBody(response, path);
        _timer.Own(secret, token);
        return secret;
    }

    /// <summary>Vault's JSON has the names of the fields in snake case.</summary>
    private static GoStruct ReadRecord(GoType type, JsonElement json) =>
        new(
            type,
            [
                .. type.Fields.Select(field =>
                    json.At(JsonNamingPolicy.SnakeCaseLower.ConvertName(field.Name)) is var member
                    && field.Type.Kind == GoKind.Pointer
                    && !member.IsAbsent()
                        ? ReadRecord(field.Type, member)
                        : Read(field.Type, member)
                ),
            ]
        );

    /// <param name="Id">Empty if the secret is a token.</param>
    /// <param name="Token">The token that is the secret; empty otherwise.</param>
    /// <param name="Duration">The initial lease duration, which each renewal requests again.</param>
    private sealed record Lease(string Id, string Token, TimeSpan Duration);
}
