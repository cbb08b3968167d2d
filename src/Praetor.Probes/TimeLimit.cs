using Praetor.Foundation.Text;

namespace Praetor.Probes;

/// <summary>The timeouts of checks.</summary>
internal static class TimeLimit
{
    /// <summary>The default for connections.</summary>
    public static readonly GoDuration Connection = GoDuration.FromSeconds(10);

    /// <summary>The default for commands.</summary>
    public static readonly GoDuration Command = GoDuration.FromSeconds(30);

    /// <summary>The check's own timeout, or the default.</summary>
    public static GoDuration Choose(GoDuration own, GoDuration usual) =>
        own > GoDuration.Zero ? GoDuration.From(own.ToTimeout()) : usual;
}
