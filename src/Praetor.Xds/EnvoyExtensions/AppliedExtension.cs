using Praetor.Model.Extensions;
using Praetor.Model.Proxies;

namespace Praetor.Xds.EnvoyExtensions;

/// <summary>Describes how an extension has changed a public listener, so that the change can be repeated for a fallback.</summary>
/// <param name="Extension">The extension in the proxy's registration.</param>
/// <param name="Arguments">Its decoded arguments. Null if the listener denies all traffic in the extension's place.</param>
/// <param name="Cluster">The cluster that the extension calls, which the proxy already has. Null if it calls none.</param>
/// <param name="BlockedPort">See <see cref="ResourceDraft.BlockedPort"/>.</param>
internal sealed record AppliedExtension(
    EnvoyExtension Extension,
    IExtensionArguments? Arguments,
    string? Cluster,
    int? BlockedPort
);
