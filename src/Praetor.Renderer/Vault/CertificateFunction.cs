using System.Collections;
using System.Text.Json.Nodes;
using Praetor.Renderer.Passes;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Vault;

/// <summary>
/// <c>pkiCert</c> of one template. Its first certificate may come from the template's destination, which has only the
/// parts that the template prints. When the template reads another part, as for <c>writeToFile</c>, the execution is
/// repeated with a query that requests a new certificate from Vault.
/// </summary>
/// <param name="queries">The template's queries.</param>
/// <param name="destination">The template's file.</param>
internal sealed class CertificateFunction(TemplateQueries queries, string destination)
{
    private bool _hasResponded;
    private bool _needsMissingPart;

    /// <summary>Null until there is a certificate.</summary>
    public GoStruct? Call(string path, JsonObject pairs)
    {
        var name =
            $"vault.pki({path} {SecretQuery.ComputeDigest(pairs)}->{destination}{(_needsMissingPart ? ", new" : "")})";
        // A later query has other arguments, for which the file's certificate was not issued.
        var query = new CertificateQuery(name, path, pairs)
        {
            Source = _hasResponded ? "" : destination,
            IsSecret = true,
        };
        if (queries.FetchWithFinalArguments(query) is not GoStruct parts)
        {
            return null;
        }

        _hasResponded = true;
        return Guard(parts);
    }

    private GoStruct Guard(GoStruct parts) => new(parts.Type, new GuardedParts(parts.Values, this));

    private object Read(object? part)
    {
        _needsMissingPart |= part is null;
        return part is GoStruct inner ? Guard(inner) : part ?? throw new RepeatExecutionException();
    }

    /// <summary>
    /// Detects each field that the template reads, by name or by printing the struct. The template's text does not
    /// reveal this.
    /// </summary>
    private sealed class GuardedParts(IReadOnlyList<object?> parts, CertificateFunction function)
        : IReadOnlyList<object?>
    {
        public int Count => parts.Count;

        public object? this[int index] => function.Read(parts[index]);

        public IEnumerator<object?> GetEnumerator() => parts.Select(function.Read).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
