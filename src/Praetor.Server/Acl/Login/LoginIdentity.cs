using Praetor.Foundation.Filters;

namespace Praetor.Server.Acl.Login;

/// <summary>A client's validated identity. Binding rules use it for selectors and for variables.</summary>
internal abstract record LoginIdentity
{
    /// <summary>The provider's verified name for the client, which the log and the journal record. It may be empty.</summary>
    public string Subject { get; init; } = "";

    /// <summary>The variables that a binding rule can use in <c>${...}</c>.</summary>
    public abstract IEnumerable<(string Name, string Value)> Variables { get; }

    /// <summary>
    /// Whether a selector matches. An empty selector always matches. A selector that is invalid or too expensive never
    /// matches, and an invalid selector also sets <c>fault</c>.
    /// </summary>
    public abstract bool Matches(string selector, out string? fault);
}

/// <summary>An identity whose type defines the fields that selectors can use.</summary>
internal abstract record LoginIdentity<TSelf> : LoginIdentity
    where TSelf : LoginIdentity<TSelf>, IFilterRecord<TSelf>
{
    public sealed override bool Matches(string selector, out string? fault)
    {
        fault = RecordFilter.TryRead<TSelf>(selector, CancellationToken.None, out var filter, out var error)
            ? null
            : error.Reason;
        return filter?.Matches((TSelf)this) ?? false;
    }

    protected static FilterField<TSelf> TextField(string name, Func<TSelf, string> read) =>
        new FilterField<TSelf, string>(name, FilterTypes.Text, read);

    protected static FilterField<TSelf> MapField<T>(
        string name,
        FilterType<IReadOnlyDictionary<string, T>?> type,
        Func<TSelf, IReadOnlyDictionary<string, T>?> read
    ) => new FilterField<TSelf, IReadOnlyDictionary<string, T>?>(name, type, read);
}
