using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of an exposed path in a file.</summary>
internal static class ExposePathKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<int> ListenerPort = Keys.Integer(
            "listener_port",
            0,
            "The port on which the proxy serves the exposed path without mTLS."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Path = Keys.Text("path", "", "The HTTP path to expose, such as /metrics.")
        .HasEffect();

    public static readonly ConfigKey<int> LocalPathPort = Keys.Integer(
            "local_path_port",
            0,
            "The port on which the local application serves the path."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Protocol = Keys.Text(
            "protocol",
            "",
            "The protocol of the listener: http or http2."
        )
        .HasEffect();

    public static ConfigSchema Schema { get; } = new(joinedNames: true, Keys);
}
