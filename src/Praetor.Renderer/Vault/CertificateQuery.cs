using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Files;
using Praetor.Platform.Files;
using Praetor.Renderer.Queries;
using Praetor.RestClient;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Vault;

/// <summary>The certificate of <c>pkiCert</c>, which is replaced before it expires. Its body is PEM text.</summary>
/// <param name="name">See <see cref="Query"/>.</param>
/// <param name="path">The Vault path that issues the certificate.</param>
/// <param name="pairs">The parameters of the request.</param>
internal sealed class CertificateQuery(string name, string path, JsonObject pairs) : Query(name, ServerKind.Vault)
{
    private static readonly GoType Parts = Struct(
        "dependency.PemEncoded",
        [.. Strings("Cert Key CA"), ("CAChain", GoType.StringList)]
    );
    private static readonly GoType Result = Parts with { Fields = [.. Parts.Fields, new GoField("Data", GoType.Any)] };

    private readonly SecretTimer _timer = new();
    private string? _pem;
    private bool _isIssued;

    /// <summary>
    /// A file whose certificate is reused if it is fresh enough, so that a restart does not issue a new one. May be
    /// empty.
    /// </summary>
    public required string Source { get; init; }

    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        TimeSpan ComputeTimeLeft(string pem) =>
            PemBundle.Parse(pem).Certificates is [var leaf, ..]
                ? servers.Vault.Times.UntilReplacement(leaf.NotBefore, leaf.NotAfter, servers.Time.GetUtcNow())
                : TimeSpan.Zero;

        // A certificate has a lease if its role sets generate_lease.
        var hasLostOwner = await _timer.HasLostOwnerAsync(servers.Vault, cancellationToken);
        if (!hasLostOwner && _timer.FindPause(servers.Time) is { } rest)
        {
            return new Reading(null, index + 1, rest);
        }

        _pem ??=
            WrittenText() is var text && PemBundle.Parse(text).IsIssuedTo((string?)pairs["common_name"]) ? text : "";
        if (hasLostOwner || ComputeTimeLeft(_pem) <= TimeSpan.Zero)
        {
            var token = await servers.Vault.TokenAsync(logsInAgain: false, cancellationToken);
            var response = VaultAccess.GetBody(
                await servers.Vault.SendAsync(path, pairs, token, cancellationToken),
                path
            );
            var issued = Parse(response, BuildPem);
            _pem =
                PemBundle.Parse(issued).Certificates.Count > 0
                    ? issued
                    : throw new ApiException($"/v1/{path} returned no certificate");
            _isIssued = true;
            _timer.Own(response, token);
        }

        var pause = _timer.Schedule(LeaseTimes.Bounded(ComputeTimeLeft(_pem)), servers.Time);
        return new Reading(Encoding.UTF8.GetBytes(_pem), index + 1, pause);
    }

    /// <summary>
    /// A part that is missing from the file is null. A part that Vault did not return, such as the key for a signed
    /// request, is empty.
    /// </summary>
    public override object? Decode(byte[] body)
    {
        var bundle = PemBundle.Parse(Encoding.UTF8.GetString(body));
        var chain = bundle.Certificates.Skip(1).Select(static it => it.Pem).ToList();
        var absent = _isIssued ? "" : null;
        object?[] parts =
        [
            bundle.Certificates[0].Pem,
            bundle.Key ?? absent,
            chain.FirstOrDefault() ?? absent,
            _isIssued || chain.Count > 0 ? GoValues.ToList(chain) : null,
        ];
        return new GoStruct(Result, [.. parts, new GoStruct(Parts, parts)]);
    }

    private string WrittenText()
    {
        try
        {
            return File.Exists(HostPath.ResolveIfPossible(Source))
                ? Encoding.UTF8.GetString(NonBlockingFile.ReadAll(Source))
                : "";
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ApiException(FileFailure.Opening(Source, failure), failure);
        }
    }

    private static string BuildPem(JsonElement secret)
    {
        var fields = secret.At("data");
        JsonElement[] blocks =
        [
            fields.At("certificate"),
            fields.At("private_key"),
            fields.At("issuing_ca"),
            .. fields.At("ca_chain").Items(),
        ];
        return string.Join('\n', blocks.Select(JsonRecords.Text));
    }
}
