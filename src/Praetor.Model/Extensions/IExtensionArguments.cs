namespace Praetor.Model.Extensions;

/// <summary>
/// The arguments of one Envoy extension as a record; <see cref="EnvoyExtensionRules.ArgumentsOf"/> makes it.
/// </summary>
public interface IExtensionArguments
{
    /// <summary>What is wrong with the arguments, in Consul's words; null if nothing is.</summary>
    string? Fault();
}
