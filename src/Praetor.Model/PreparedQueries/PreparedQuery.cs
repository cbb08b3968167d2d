using Praetor.Foundation.Wire;

namespace Praetor.Model.PreparedQueries;

/// <summary>A stored service lookup, which clients execute by name or ID.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record PreparedQuery : IRaftIndexed
{
    /// <summary>The UUID of the query. The servers set this field.</summary>
    public string ID { get; init; } = "";

    /// <summary>
    /// An optional, unique name. For a template, this is the prefix of the names that the template matches.
    /// </summary>
    public string Name { get; init; } = "";

    /// <summary>The ID of a session. If it is set, the query is deleted when the session is invalidated.</summary>
    public string Session { get; init; } = "";

    /// <summary>
    /// The ACL token whose permissions apply when the query is executed. The default is the token of the client that
    /// executes the query.
    /// </summary>
    public string Token { get; init; } = "";

    /// <summary>Turns the query into a template that matches many names.</summary>
    public QueryTemplateOptions Template { get; init; } = QueryTemplateOptions.Empty;

    /// <summary>Defines which service instances the query returns.</summary>
    public ServiceQuery Service { get; init; } = ServiceQuery.Empty;

    /// <summary>The settings for DNS responses to the query.</summary>
    [FieldName("DNS")]
    public QueryDnsOptions Dns { get; init; } = QueryDnsOptions.Empty;

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}

/// <summary>Makes a prepared query match all names that begin with its own name.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record QueryTemplateOptions
{
    /// <summary>The only type of template.</summary>
    public const string NamePrefixMatch = "name_prefix_match";

    /// <summary>The type is <c>name_prefix_match</c> for a template, and empty for an ordinary query.</summary>
    public string Type { get; init; } = "";

    /// <summary>
    /// An optional regular expression for the requested name. <c>${match(N)}</c> inserts the text of group N into the
    /// query.
    /// </summary>
    public string Regexp { get; init; } = "";

    /// <summary>Whether tags are dropped if they are empty after the template has been rendered.</summary>
    public bool RemoveEmptyTags { get; init; }
}

/// <summary>The settings of DNS responses for a prepared query.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record QueryDnsOptions
{
    /// <summary>
    /// How long resolvers may cache the DNS response, for example <c>10s</c>. The default is the agent's setting.
    /// </summary>
    [FieldName("TTL")]
    public string Ttl { get; init; } = "";
}
