using Praetor.Foundation.Wire;

namespace Praetor.Model.Keyrings;

/// <summary>The body of a request about one key.</summary>
[JsonRecord(GoType = "agent.keyringArgs", IgnoresUnknown = true)]
public sealed partial record KeyringKey
{
    /// <summary>The gossip encryption key in base64, as <c>praetor keygen</c> prints it.</summary>
    /// <remarks>The key is a secret and must not be logged.</remarks>
    public string Key { get; init; } = "";
}
