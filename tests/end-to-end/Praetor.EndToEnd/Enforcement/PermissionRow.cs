using System.Globalization;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>A line of permissions.txt, which explains the columns.</summary>
internal sealed record PermissionRow(string Line)
{
    private static readonly string[] Everything =
    [
        "acl:write",
        "keyring:write",
        "mesh:write",
        "operator:write",
        "peering:write",
        "agent:write:*",
        "event:write:*",
        "key:write:*",
        "node:write:*",
        "query:write:*",
        "service:write:*",
        "session:write:*",
    ];

    private readonly string[] _columns = Line.Split('|', StringSplitOptions.TrimEntries);

    public static IReadOnlyList<PermissionRow> All { get; } =
    [
        .. File.ReadLines(
                Path.Combine(Repository.Root, "tests/end-to-end/Praetor.EndToEnd/Enforcement/permissions.txt")
            )
            .Where(static line => line is [not '#', ..])
            .Select(static line => new PermissionRow(line)),
    ];

    public string Call => _columns[0];

    public bool IsHttp => Call.Contains(' ', StringComparison.Ordinal);

    public IReadOnlyList<string> Needs => [.. Permissions.Where(static right => right[0] != '!')];

    public string Otherwise => _columns[2].Split(' ')[0];

    /// <summary>The text that only an allowed caller sees; empty for none.</summary>
    public string Marker => _columns[2][Otherwise.Length..].Trim();

    public int? Status => _columns[3] == "-" ? null : int.Parse(_columns[3], CultureInfo.InvariantCulture);

    public string Body => _columns.ElementAtOrDefault(4) ?? "";

    private string[] Permissions => _columns[1].Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>All permissions there are, except that this one and its substitutes are one level too low.</summary>
    public IEnumerable<string> AllBut(string right)
    {
        var lowered = Permissions
            .Where(static it => it[0] == '!')
            .Select(static it => it[1..])
            .Append(right)
            .Select(Lower)
            .ToList();
        return lowered.UnionBy(
            Everything,
            static it => string.Join(':', it.Split(':').Where(static (_, at) => at != 1))
        );
    }

    private static string Lower(string right) =>
        right.Replace(":read", ":deny", StringComparison.Ordinal).Replace(":write", ":read", StringComparison.Ordinal);
}
