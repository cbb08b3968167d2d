namespace Praetor.Configuration.Schema;

/// <summary>
/// Tells Praetor.Generators to give a partial record a property with the unchanged value of this key. The generated
/// constructor of the record reads the key, and the key's help is the summary of the property.
/// </summary>
/// <typeparam name="TRecord">A record in the namespace <c>Praetor.Configuration</c>.</typeparam>
/// <param name="name">The name of the property, if it differs from the name of the key's field.</param>
[AttributeUsage(AttributeTargets.Field)]
internal sealed class SettingAttribute<TRecord>(string? name = null) : Attribute
{
    public string? Name { get; } = name;
}
