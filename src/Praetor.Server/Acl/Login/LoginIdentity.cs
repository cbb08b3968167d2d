using Praetor.Foundation.Filters;

namespace Praetor.Server.Acl.Login;

/// <summary>What a validator has established about a caller, in the two forms that binding rules use.</summary>
internal abstract record LoginIdentity
{
    /// <summary>What <c>${...}</c> may name in a rule.</summary>
    public abstract IEnumerable<(string Name, string Value)> Variables { get; }

    /// <summary>
    /// Whether a selector matches. The empty one does; an invalid one does not, and gives a fault; nor does one that
    /// needs too much work.
    /// </summary>
    public abstract bool Matches(string selector, out string? fault);
}

/// <summary>An identity whose type says which fields selectors have.</summary>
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
