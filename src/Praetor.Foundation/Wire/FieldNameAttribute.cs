namespace Praetor.Foundation.Wire;

/// <summary>Sets a property's name in msgpack and JSON if it differs from the C# name.</summary>
/// <param name="name">For example <c>TLSSkipVerify</c>.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class FieldNameAttribute(string name) : Attribute
{
    /// <summary>The name on the wire.</summary>
    public string Name { get; } = name;
}
