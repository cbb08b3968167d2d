using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Client;
using Praetor.Platform.Files;
using Praetor.Renderer.Queries;
using Praetor.Templates.Values;
using static Praetor.Renderer.Queries.JsonRecords;

namespace Praetor.Renderer.Vault;

/// <summary>
/// The certificate of <c>pkiCert</c>: at first the one in the template's destination, if that is young enough, so that a restart issues none.
/// Its body is PEM text.
/// </summary>
/// <param name="path">Where Vault issues it.</param>
/// <param name="pairs">The request.</param>
/// <param name="destination">The template's file.</param>
internal sealed class CertificateQuery(string path, JsonObject pairs, string destination)
    : Query($"vault.pki({path}->{destination})", ServerKind.Vault)
{
    private static readonly GoType Parts = Struct(
        "dependency.PemEncoded",
        [.. Strings("Cert Key CA"), ("CAChain", GoType.StringList)]
    );
    private static readonly GoType Result = Parts with { Fields = [.. Parts.Fields, new GoField("Data", GoType.Any)] };

    private string? _pem;

    public override async Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken)
    {
        TimeSpan RestOf(string pem) =>
            CertificatesOf(pem) is [var leaf, ..]
                ? servers.Vault.Times.UntilReplacement(leaf.NotBefore, leaf.NotAfter, servers.Time.GetUtcNow())
                : TimeSpan.Zero;

        _pem ??= WrittenText();
        if (RestOf(_pem) <= TimeSpan.Zero)
        {
            var issued = Parse(
                VaultAccess.BodyOf(await servers.Vault.SendAsync(path, pairs, token: null, cancellationToken), path),
                PemOf
            );
            _pem =
                CertificatesOf(issued).Count > 0
                    ? issued
                    : throw new ApiException($"/v1/{path} returned no certificate");
        }

        return new Reading(Encoding.UTF8.GetBytes(_pem), index + 1, LeaseTimes.Bounded(RestOf(_pem)));
    }

    public override object? Decode(byte[] body)
    {
        var pem = Encoding.UTF8.GetString(body);
        var certificates = CertificatesOf(pem).ConvertAll(static it => it.Pem);
        var chain = certificates.Skip(1).Distinct().ToList();
        object?[] parts =
        [
            certificates[0],
            BlocksOf(pem, "PRIVATE KEY").FirstOrDefault(""),
            chain.FirstOrDefault(""),
            GoValues.ListOf(chain),
        ];
        return new GoStruct(Result, [.. parts, new GoStruct(Parts, parts)]);
    }

    private string WrittenText()
    {
        try
        {
            return File.Exists(destination) ? Encoding.UTF8.GetString(NonBlockingFile.ReadAll(destination)) : "";
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new ApiException(FileFailure.Opening(destination, failure), failure);
        }
    }

    private static string PemOf(JsonElement secret)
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

    /// <summary>The certificates of a text, those of authorities last; none if one cannot be read.</summary>
    private static List<(
        string Pem,
        DateTimeOffset NotBefore,
        DateTimeOffset NotAfter,
        bool IsAuthority
    )> CertificatesOf(string pem)
    {
        try
        {
            return
            [
                .. BlocksOf(pem, "CERTIFICATE")
                    .Select(static block =>
                    {
                        using var certificate = X509Certificate2.CreateFromPem(block);
                        var isAuthority = certificate
                            .Extensions.OfType<X509BasicConstraintsExtension>()
                            .Any(static it => it.CertificateAuthority);
                        return (
                            block,
                            new DateTimeOffset(certificate.NotBefore),
                            new DateTimeOffset(certificate.NotAfter),
                            isAuthority
                        );
                    })
                    .OrderBy(static it => it.isAuthority),
            ];
        }
        catch (CryptographicException)
        {
            // A damaged file is replaced like an old one.
            return [];
        }
    }

    /// <summary>The blocks whose labels end so, each with its label and a final newline, and without the indentation that a template gave it.</summary>
    private static List<string> BlocksOf(ReadOnlySpan<char> pem, string label)
    {
        var blocks = new List<string>();
        for (; PemEncoding.TryFind(pem, out var block); pem = pem[block.Location.End..])
        {
            if (pem[block.Label].EndsWith(label, StringComparison.Ordinal))
            {
                blocks.Add(
                    PemEncoding.WriteString(
                        pem[block.Label],
                        Convert.FromBase64String(pem[block.Base64Data].ToString())
                    ) + "\n"
                );
            }
        }

        return blocks;
    }
}
