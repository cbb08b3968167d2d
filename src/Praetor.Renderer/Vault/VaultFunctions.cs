using System.Net;
using System.Text.Json.Nodes;
using Praetor.Foundation.Text;
using Praetor.Renderer.Passes;
using Praetor.Renderer.Queries;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Vault;

/// <summary>The functions that read secrets and request certificates from Vault.</summary>
internal static class VaultFunctions
{
    public static FunctionSet AddTo(FunctionSet functions, TemplateQueries queries, CertificateFunction certificates) =>
        functions
            .Add(
                "secret",
                (string[] all) =>
                    all is [{ Length: > 0 } path, .. var pairs]
                        ? queries.Fetch(
                            new SecretQuery(ParsePath("vault.read", path), pairs.Length == 0 ? null : ParsePairs(pairs))
                        )
                        : null
            )
            .Add(
                "secrets",
                (string path) =>
                    path.Length == 0
                        ? GoValues.ToList([])
                        : queries.FetchList(ListQuery(ParsePath("vault.list", path)), GoType.StringList)
            )
            .Add(
                "pkiCert",
                (string[] all) =>
                    all is [{ Length: > 0 } path, .. var pairs]
                        ? certificates.Call(ParsePath("vault.pki", path), ParsePairs(pairs))
                        : null
            );

    private static string ParsePath(string kind, string text) =>
        text.Trim().Trim('/') is var path && RequestPaths.Escape(path.Split('?')[0]).Length > 0
            ? path
            : throw new TemplateException($"{kind}: invalid format: {GoQuote.Quote(text)}");

    /// <summary>Sorts the pairs by key, so that equal sets of pairs share one query.</summary>
    private static JsonObject ParsePairs(string[] texts)
    {
        var pairs = new SortedList<string, JsonNode?>(StringComparer.Ordinal);
        foreach (var text in texts.Where(static it => it.Length > 0))
        {
            var parts = text.Split('=', 2, StringSplitOptions.TrimEntries);
            pairs[parts[0]] =
                parts.Length == 2 ? parts[1] : throw new TemplateException($"not k=v pair {GoQuote.Quote(text)}");
        }

        return new JsonObject(pairs);
    }

    private static PolledQuery ListQuery(string path) =>
        new(
            $"vault.list({path})",
            ServerKind.Vault,
            async (servers, cancellationToken) =>
            {
                var listed = await servers.Vault.VersionedMountAsync(path, cancellationToken) is { } mount
                    ? SecretQuery.VersionedPath(path, mount, "metadata")
                    : path;
                var response = await servers.Vault.SendAsync(
                    $"{listed}?list=true",
                    body: null,
                    token: null,
                    cancellationToken
                );
                return (
                    response.Status == HttpStatusCode.NotFound ? [] : VaultAccess.GetBody(response, listed),
                    LeaseTimes.Bounded(servers.Vault.Times.DefaultLease)
                );
            },
            static json =>
                GoValues.ToList(
                    json.At("data").At("keys").Items().Select(JsonRecords.Text).Order(JsonRecords.ByteOrder)
                )
        );
}
