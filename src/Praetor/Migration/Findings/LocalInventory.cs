using Praetor.Configuration;

namespace Praetor.Migration.Findings;

/// <summary>The result of loading this host's configuration files with Praetor's own loaders.</summary>
/// <param name="Paths">The files and directories from the command line, as one text.</param>
/// <param name="TlsFault">
/// Why the certificates or keys that the configuration names cannot be used; null if they can.
/// </param>
internal sealed record LocalInventory(string Paths, ConfigOutcome Outcome, string? TlsFault);
