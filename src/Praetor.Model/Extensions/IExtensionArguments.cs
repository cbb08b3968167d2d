namespace Praetor.Model.Extensions;

/// <summary>
/// The arguments of one Envoy extension as a record; <see cref="EnvoyExtensionRules.ParseArguments"/> makes it.
/// </summary>
public interface IExtensionArguments
{
    /// <summary>Returns Consul's validation error, or null if the arguments are valid.</summary>
    string? Fault();
}
