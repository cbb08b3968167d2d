using System.Net.ServerSentEvents;
using System.Text.Json;
using Praetor.Foundation.Loops;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.ChangeStreams;

/// <summary>Receives one event of a change stream. The JSON is valid only during the call.</summary>
public delegate void ChangeReceiver(string type, JsonElement fields);

/// <summary>
/// Reads <c>/v1/praetor/watch</c>, and resumes it after the last handled event. See docs/reference/change-stream.md.
/// </summary>
/// <param name="parameters">Has <c>prefix</c> or <c>service</c>, and optionally <c>dc</c>.</param>
public sealed class ChangeStreamReader(
    ApiTransport transport,
    IReadOnlyList<(string Name, string Value)> parameters,
    TimeProvider time
)
{
    // The agent sends a heartbeat about every 5 seconds.
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(30);

    private static readonly Backoff Pauses = new(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(10));

    private string _cursor = "";

    /// <summary>The number of connections that have failed since the last event.</summary>
    public int Failures { get; private set; }

    /// <summary>Passes each event to the handler once, until the token is cancelled.</summary>
    /// <param name="shouldResume">Decides after each failure whether the reader connects again.</param>
    /// <exception cref="ApiException">
    /// The stream has failed and is not resumed. A failure before the first event is never retried, because the agent
    /// may not have the endpoint.
    /// </exception>
    public async Task FollowAsync(
        ChangeReceiver handle,
        Func<ApiException, bool> shouldResume,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var failure = await ReadUntilFailureAsync(handle, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
            Failures++;
            if (_cursor.Length == 0 || !shouldResume(failure))
            {
                throw failure;
            }

            await Task.Delay(Pauses.After(Failures), time, cancellationToken);
        }
    }

    private async Task<ApiException> ReadUntilFailureAsync(ChangeReceiver handle, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get("/v1/praetor/watch").WithAny("cursor", _cursor);
        foreach (var (name, value) in parameters)
        {
            request.With(name, value);
        }

        using var silence = new CancellationTokenSource(SilenceMax, time);
        using var cancelled = cancellationToken.Register(silence.Cancel);
        try
        {
            (
                await transport.StreamAsync(
                    request,
                    content => ReadEventsAsync(content, handle, silence),
                    silence.Token
                )
            ).RequireOk();
            return new ApiException("the agent closed the change stream");
        }
        catch (ApiException failure)
        {
            return failure;
        }
        catch (OperationCanceledException late)
        {
            return new ApiException("the change stream timed out", late);
        }
    }

    private async Task ReadEventsAsync(HttpContent content, ChangeReceiver handle, CancellationTokenSource silence)
    {
        if (content.Headers.ContentType?.MediaType != "text/event-stream")
        {
            throw new ApiException("the response is not a change stream");
        }

        var parser = SseParser.Create(
            await content.ReadAsStreamAsync(silence.Token),
            static (_, bytes) => JsonDocument.Parse(bytes.ToArray())
        );
        await using var events = parser.EnumerateAsync(silence.Token).GetAsyncEnumerator(silence.Token);
        while (await MoveNextAsync(events))
        {
            using var fields = events.Current.Data;
            if (events.Current.EventType == "error")
            {
                throw new ApiException($"the change stream failed: {fields.RootElement.GetRawText()}");
            }

            handle(events.Current.EventType, fields.RootElement);

            // The parser's LastEventId can belong to an event that has not arrived completely.
            _cursor = events.Current.EventId ?? _cursor;
            Failures = 0;
            silence.CancelAfter(SilenceMax);
        }
    }

    /// <summary>Wraps only the errors of the connection, so that a failure of the handler is not retried.</summary>
    private static async ValueTask<bool> MoveNextAsync(IAsyncEnumerator<SseItem<JsonDocument>> events)
    {
        try
        {
            return await events.MoveNextAsync();
        }
        catch (Exception broken) when (broken is IOException or JsonException)
        {
            throw new ApiException($"the change stream cannot be read: {broken.Message}", broken);
        }
    }
}
