using System.Text.Json.Nodes;
using Praetor.Apply.Types;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Apply;

/// <summary>Parses, reads, compares and writes the objects of one directory, such as <c>roles</c>.</summary>
internal abstract class ObjectType(string directory)
{
    public static readonly ObjectType Policies = new PolicyType();
    public static readonly ObjectType Roles = new RoleType();
    public static readonly ObjectType AuthMethods = new AuthMethodType();
    public static readonly ObjectType Settings = new SettingType();
    public static readonly ObjectType Kv = new KvType();
    public static readonly ObjectType External = new ExternalType();
    public static readonly ObjectType Config = new ConfigType();
    public static readonly ObjectType Queries = new QueryType();

    /// <summary>In the order of writing. Deletions use the reverse order.</summary>
    public static readonly IReadOnlyList<ObjectType> All =
    [
        Policies,
        Roles,
        AuthMethods,
        Settings,
        Kv,
        External,
        Config,
        Queries,
    ];

    public string Directory => directory;

    public virtual bool AcceptsHcl => false;

    /// <summary>Splits a path such as <c>roles/web</c>. Returns null if it does not start with a type's directory.</summary>
    public static ManagedObject? ParsePath(string path) =>
        path.Split('/', 2) is [var first, var name] && All.FirstOrDefault(it => it.Directory == first) is { } type
            ? new ManagedObject(type, name)
            : null;

    public virtual string ToKey(string name) => $"{directory}/{NameCase.Lower(name)}";

    /// <param name="name">The file's path below the type's directory, without its extension.</param>
    /// <exception cref="JsonFormatException">The text does not define a valid object.</exception>
    public abstract ManagedObject Parse(string name, string text, bool isHcl);

    /// <summary>Adds at least the covered objects to the state.</summary>
    public abstract Task ReadAsync(ClusterApi api, ClusterState state);

    /// <summary>Returns a copy of the API's body, with its secrets.</summary>
    public virtual JsonObject ToBody(ManagedObject item) => item.Body?.DeepClone().AsObject() ?? [];

    public virtual ManagedObject WithBody(ManagedObject item, JsonObject body) => item with { Body = body };

    public virtual bool IsSame(ManagedObject wanted, ManagedObject stored) =>
        JsonNode.DeepEquals(wanted.Body, stored.Body);

    /// <summary>Returns the reason for which the servers would reject the write, or null.</summary>
    public abstract string? Validate(ManagedObject wanted, ManagedObject? stored);

    /// <summary>The text that <c>diff</c> compares. It has no secrets.</summary>
    public virtual string Describe(ManagedObject item) => JsonBodies.Format(Secrets.Hide(item));

    /// <summary>The file that <c>export</c> writes, with its path below the type's directory. It has no secrets.</summary>
    public virtual (string Path, string Text) Export(ManagedObject item) =>
        ($"{EscapeName(item.Name)}.json", JsonBodies.Format(Secrets.Hide(item)));

    /// <summary>Arranges either writes or deletions.</summary>
    public virtual Stage Arrange(IReadOnlyList<Change> changes) =>
        Stage.Create(changes.Select(static it => new[] { it }));

    /// <summary>Performs a step. Returns the agent's warning, or null.</summary>
    public abstract Task<string?> WriteAsync(ClusterApi api, Step step);

    /// <summary>Percent-encodes a name, so that it is one file name that no rule for hidden files skips.</summary>
    protected static string EscapeName(string name)
    {
        var escaped = Uri.EscapeDataString(name);
        return escaped.StartsWith('.') ? $"%2E{escaped[1..]}" : escaped;
    }

    /// <summary>A body may omit the name that its file already has.</summary>
    protected static string RequireName(string ofFile, string ofBody) =>
        ofBody.Length == 0 || ofBody == ofFile
            ? ofFile
            : throw new JsonFormatException(
                $"the file defines {GoQuote.Quote(ofBody)}, but its path says {GoQuote.Quote(ofFile)}. Rename one of them"
            );
}
