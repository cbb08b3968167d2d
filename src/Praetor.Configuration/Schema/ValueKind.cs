using Praetor.Foundation.Decoding;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Schema;

/// <summary>How values of one type are read, merged, built and compared.</summary>
/// <remarks>
/// As in Consul, types are strict, so a quoted number is rejected. A list with one element counts as that element,
/// because HCL wraps each block in a list.
/// </remarks>
internal abstract class ValueKind<T>
{
    /// <summary>The name for the reference page.</summary>
    public abstract string Name { get; }

    /// <summary>Whether values of several sources are merged.</summary>
    public virtual bool Collects => false;

    public object? Decode(ValueNode node, string path, DecodeErrors errors) =>
        node switch
        {
            NullNode => null,
            ListNode { Items: [] } when !TakesLists => null,
            ListNode { Items: [var only] } when !TakesLists => Decode(only, path, errors),
            _ => Take(node, path, errors),
        };

    /// <summary>Decodes a flag's value, and adds any error to <paramref name="errors"/>.</summary>
    public virtual object? DecodeFlag(string text, DecodeErrors errors) => text;

    public virtual object Merge(object earlier, object later) => later;

    /// <summary>Converts a raw value to its final type, and reports a failure in <paramref name="error"/>.</summary>
    public virtual T Parse(object raw, out string? error)
    {
        error = null;
        return (T)raw;
    }

    public virtual bool Same(T one, T other) => EqualityComparer<T>.Default.Equals(one, other);

    /// <summary>Whether the type decodes lists itself. Otherwise a list with one element is unwrapped.</summary>
    protected virtual bool TakesLists => false;

    protected abstract object? Take(ValueNode node, string path, DecodeErrors errors);

    private protected static object? Unconvertible(ValueNode node, string goType, string path, DecodeErrors errors)
    {
        errors.Add(
            $"'{path}' expected type '{goType}', got unconvertible type '{node.GoType}', value: '{GoValue.Show(node)}'"
        );
        return null;
    }
}
