using System.Globalization;
using Praetor.Cli.Running;

namespace Praetor.Cli.Output;

/// <summary>Shows the progress of a slow command in one line on standard error, if that is a terminal.</summary>
public static class ProgressLine
{
    // Also the time before the first line, so that a quick command shows none.
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private static ReadOnlySpan<byte> EraseToEnd => "\e[K"u8;

    /// <summary>Such as <c>[#####               ] 25 %</c>.</summary>
    public static string Bar(long done, long total)
    {
        var percent = (int)Math.Min(100, 100 * done / Math.Max(total, 1));
        return string.Create(CultureInfo.InvariantCulture, $"[{new string('#', percent / 5), -20}] {percent} %");
    }

    /// <summary>A progress bar for a stream's position; empty for a pipe or a closed stream.</summary>
    public static string Bar(Stream stream)
    {
        try
        {
            return stream.CanSeek ? Bar(stream.Position, stream.Length) : "";
        }
        catch (ObjectDisposedException)
        {
            return "";
        }
    }

    /// <summary>Waits for the work, and erases the line when the work has ended or failed.</summary>
    /// <param name="work">Must not write to the terminal.</param>
    /// <param name="describe">
    /// Called while the work runs. The text must be short: a line that wraps is not erased.
    /// </param>
    public static async Task ShowAsync(CommandContext context, Task work, Func<FormattableString> describe)
    {
        var started = context.Clock.GetTimestamp();
        var isShown = false;
        while (context.Error.IsTerminal && await Task.WhenAny(work, Task.Delay(Interval, context.Clock)) != work)
        {
            var text = describe().ToString(CultureInfo.InvariantCulture);
            var seconds = context.Clock.GetElapsedTime(started).TotalSeconds;
            context.Error.Write(string.Create(CultureInfo.InvariantCulture, $"{text} ({seconds:F1}s)"));
            context.Error.WriteControl(EraseToEnd);
            context.Error.WriteControl("\r"u8);
            context.Error.Flush();
            isShown = true;
        }

        if (isShown)
        {
            context.Error.WriteControl(EraseToEnd);
            context.Error.Flush();
        }

        await work;
    }
}
