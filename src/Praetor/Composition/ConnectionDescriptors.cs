using Microsoft.Extensions.Logging;
using Praetor.Foundation.Network;
using Praetor.Processes.Self;

namespace Praetor.Composition;

/// <summary>
/// Creates the limit by which each listener refuses connections before the process runs out of file descriptors.
/// </summary>
internal static class ConnectionDescriptors
{
    public static DescriptorLimit CreateLimit(ILoggerFactory loggers) =>
        new(OpenFileLimit.Current, TimeProvider.System, loggers.CreateLogger<DescriptorLimit>());
}
