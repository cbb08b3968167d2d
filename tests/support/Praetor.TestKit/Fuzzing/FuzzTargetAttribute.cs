namespace Praetor.TestKit.Fuzzing;

/// <summary>Marks a test that feeds a decoder mutated bytes. A convention test looks for one per decoder.</summary>
/// <param name="decoder">The type that reads untrusted bytes.</param>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class FuzzTargetAttribute(Type decoder) : Attribute
{
    /// <summary>The type that reads untrusted bytes.</summary>
    public Type Decoder { get; } = decoder;
}
