namespace Praetor.Packages.Tests;

internal static class Traffic
{
    /// <summary>Starts 20 calls a second, and returns the errors of the calls that failed.</summary>
    public static async Task<List<string>> SendAsync(HttpClient http, string url, int count)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        List<Task<Exception?>> calls = [];
        while (calls.Count < count && await timer.WaitForNextTickAsync())
        {
            calls.Add(Record.ExceptionAsync(() => http.GetStringAsync(url)).AsTask());
        }

        var errors = (await Task.WhenAll(calls)).OfType<Exception>().Select(it => it.Message).ToList();
        TestContext.Current.TestOutputHelper?.WriteLine($"{errors.Count} of {count} calls failed.");
        return errors;
    }
}
