using System.Net;
using System.Text.Json.Nodes;
using Praetor.Foundation.Loops;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Apply;

/// <summary>Sends the requests of one run. Each request names the datacenter and has a timeout.</summary>
internal sealed class ClusterApi(ApiTransport transport, TimeProvider time, CancellationToken stopping)
{
    /// <summary>Enough to hide the latency of a network, and far below an agent's limit of 200 connections.</summary>
    public const int ParallelMax = 16;

    // A server needs some seconds to list 100,000 objects, and holds a request during an election.
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(2);

    private int _requestCount;

    public string Datacenter { get; set; } = "";

    public bool HasToken => transport.Secret.Length > 0;

    public int RequestCount => Volatile.Read(ref _requestCount);

    /// <summary>A read that sees every finished write.</summary>
    public static ApiRequest Read(string path) => ApiRequest.Get(path, new ReadOptions { RequireConsistent = true });

    /// <exception cref="ApiException">The status is not 200. The message names the request.</exception>
    public static JsonNode ToJson(ApiResponse response, string path) =>
        response.Status == HttpStatusCode.OK
            ? JsonBodies.Parse(response.Body)
            : throw new ApiException($"GET {path} returned status {response.Status:D}: {response.Text.Trim()}");

    public async Task<ApiResponse> SendAsync(ApiRequest request)
    {
        using var timeout = new ResettableTimeout(RequestTimeout, time, stopping);
        try
        {
            var response = await transport.SendAsync(request.WithAny("dc", Datacenter), timeout.Token);
            Interlocked.Increment(ref _requestCount);
            return response;
        }
        catch (OperationCanceledException late) when (timeout.IsOver)
        {
            throw new ApiException(
                $"the agent has not responded to {request.Method} {request.Target()} within two minutes",
                late
            );
        }
    }

    public async Task<JsonNode> GetAsync(string path) => ToJson(await SendAsync(Read(path)), path);

    public async Task PutAsync(string path, JsonNode body) =>
        (await SendAsync(ApiRequest.Put(path, JsonBodies.Encode(body)))).RequireOk();

    public async Task DeleteAsync(string path) =>
        (await SendAsync(new ApiRequest(HttpMethod.Delete, path))).RequireOk();

    /// <summary>Creates, replaces or deletes an object that the API identifies by its ID.</summary>
    public async Task<string?> WriteByIdAsync(string path, Change change)
    {
        var (item, stored) = (change.Subject, change.Stored);
        path = stored is null ? path : $"{path}/{GoUrl.Segment(stored.Id)}";
        await (change.IsDeletion ? DeleteAsync(path) : PutAsync(path, item.Type.ToBody(item)));
        return null;
    }

    /// <summary>Runs one read for each item in parallel, and returns the results in the order of the items.</summary>
    public async Task<TResult[]> ReadEachAsync<T, TResult>(IReadOnlyList<T> items, Func<T, Task<TResult>> read)
    {
        var results = new TResult[items.Count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = ParallelMax, CancellationToken = stopping };
        await Parallel.ForAsync(0, items.Count, options, async (at, _) => results[at] = await read(items[at]));
        return results;
    }
}
