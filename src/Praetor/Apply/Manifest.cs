using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Apply;

/// <summary>The file <c>apply.hcl</c>, which says for which cluster and for which objects a directory is.</summary>
internal sealed record Manifest(string Datacenter, Coverage Covers)
{
    public const string FileName = "apply.hcl";

    /// <summary>Adds an error to the problems if the text is invalid.</summary>
    public static Manifest Parse(string text, Problems problems)
    {
        var fault = HclTree.TryRead(text, out var root, out var syntax)
            ? RepeatedKeys.OfSingleValues.Validate(root)
            : syntax;
        var datacenter = (root.Find("datacenter") as TextNode)?.Text ?? "";
        var items = (root.Find("covers") as ListNode)?.Items ?? [];
        List<string> covers = [.. items.OfType<TextNode>().Select(static it => it.Text)];
        var unknown = root.Entries.FirstOrDefault(static it =>
            it.Key.ToUpperInvariant() is not ("DATACENTER" or "COVERS")
        );
        fault ??= unknown is null ? null : $"At {unknown.Position}: unknown key {GoQuote.Quote(unknown.Key)}";
        fault ??= datacenter.Length > 0 ? null : "set the cluster's datacenter, for example datacenter = \"dc1\"";
        fault ??=
            covers.Count > 0 && covers.Count == items.Count
                ? covers.Select(Coverage.Validate).FirstOrDefault(static it => it is not null)
                : "list the prefixes of the directory's objects, for example covers = [\"config/\", \"kv/shop/\"]";
        if (fault is not null)
        {
            problems.AddError(FileName, fault);
        }

        return new Manifest(datacenter, new Coverage(fault is null ? covers : []));
    }

    public string Format() =>
        $"datacenter = {GoQuote.Quote(Datacenter)}\ncovers = [{string.Join(", ", Covers.Texts.Select(static it => GoQuote.Quote(it)))}]\n";
}
