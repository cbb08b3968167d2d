using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Praetor.Packages.Tests;

internal static class Eventually
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);

    public static Task TrueAsync(
        Func<bool> condition,
        [CallerArgumentExpression(nameof(condition))] string what = ""
    ) => TrueAsync(() => Task.FromResult(condition()), what);

    /// <summary>Waits until the condition holds. A call that fails counts as not yet.</summary>
    public static async Task TrueAsync(
        Func<Task<bool>> condition,
        [CallerArgumentExpression(nameof(condition))] string what = ""
    )
    {
        Exception? last = null;
        for (var time = Stopwatch.StartNew(); time.Elapsed < Limit; await Task.Delay(20))
        {
            try
            {
                if (await condition())
                {
                    return;
                }
            }
            catch (Exception failure) when (failure is PraetorException or HttpRequestException)
            {
                last = failure;
            }
        }

        throw new TimeoutException($"Never true: {what}", last);
    }
}
