using Praetor.Cli.Running;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>Decides whether to warn that clients can bypass a transparent proxy over IPv6.</summary>
internal static class IPv6Exposure
{
    /// <summary>Lists the IPv6 addresses of the reader's network namespace. A kernel without IPv6 lacks it.</summary>
    public const string AddressFile = "/proc/net/if_inet6";

    // Values of the file's fourth column.
    private const string HostScope = "10";
    private const string LinkScope = "20";

    private const string Advice =
        "Only IPv4 is redirected, so clients can reach a service that listens on IPv6 without its proxy. "
        + "To prevent that, run the command again without -reject-inbound-ipv6=false.";

    /// <param name="listing">The run of a program that prints <see cref="AddressFile"/>.</param>
    /// <returns>Null if the network namespace has no routable IPv6 address.</returns>
    public static string? BuildWarning(ProgramRun listing)
    {
        if (listing.Fault is { } fault)
        {
            return $"Warning: The IPv6 addresses of the network namespace could not be read: {fault}\n{Advice}";
        }

        return listing.Output.Split('\n').Any(static it => it.Split(' ') is [_, _, _, not (HostScope or LinkScope), ..])
            ? $"Warning: The network namespace has a routable IPv6 address. {Advice}"
            : null;
    }
}
