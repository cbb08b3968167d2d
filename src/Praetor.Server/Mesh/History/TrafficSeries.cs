using System.Runtime.InteropServices;
using Praetor.Model.Proxies;

namespace Praetor.Server.Mesh.History;

/// <summary>Identifies the calls between two services that the proxies of one of them have counted.</summary>
/// <param name="Source">The downstream service.</param>
/// <param name="Destination">The upstream service, as the reporting proxy spells it. ACL rules apply to this spelling.</param>
/// <param name="Subset">The destination's subset, which only the source's proxies know.</param>
/// <param name="IsInbound">Whether the destination's proxies have counted the calls.</param>
internal readonly record struct SeriesKey(string Source, string Destination, string Subset, bool IsInbound);

/// <summary>
/// Stores numbers of calls by time step and column. Most columns of a step are zero, so only the others take memory.
/// Not thread-safe.
/// </summary>
internal sealed class TrafficSeries
{
    // The columns. Successful HTTP requests are in the column of their bucket of LatencyScale. Other calls that have
    // passed are in Untimed for TCP, and in UntimedRequests for HTTP.
    public const int Untimed = 0;
    public const int Failed = 1;
    public const int Denied = 2;
    public const int UntimedRequests = 3;
    public const int FirstBucket = 4;
    public const int ColumnCount = FirstBucket + LatencyScale.BucketCount;

    // A list that doubles would waste up to half of the history's memory.
    private const int GrowthCells = 32;
    private const int CellBytes = 8;

    // Sorted by position.
    private readonly List<Cell> _cells = [];

    public long Bytes => (long)CellBytes * _cells.Capacity;

    /// <summary>
    /// The latest period, in seconds, for which reports have arrived without a break. A step in this period that has no
    /// cells had no calls. About any other step without cells, nothing is known.
    /// </summary>
    public (double From, double To) Reported { get; set; }

    /// <summary>The time of the latest calls in seconds, and whether they were HTTP requests. Null without calls.</summary>
    public (double Time, bool IsHttp)? LastCalls { get; set; }

    public void Add(int step, int column, double calls)
    {
        var position = (step * ColumnCount) + column;
        var at = FindFirst(position);
        if (at < _cells.Count && _cells[at].Position == position)
        {
            _cells[at] = new(position, (float)(_cells[at].Calls + calls));
            return;
        }

        if (_cells.Count == _cells.Capacity)
        {
            _cells.Capacity += GrowthCells;
        }

        _cells.Insert(at, new(position, (float)calls));
    }

    /// <summary>Moves the calls in a range of steps to the first step of their minute.</summary>
    public void MergeMinutes(int fromStep, int toStep)
    {
        var first = FindFirst(fromStep * ColumnCount);
        var merged = _cells.GetRange(first, FindFirst(toStep * ColumnCount) - first);
        _cells.RemoveRange(first, merged.Count);
        foreach (var (position, calls) in merged)
        {
            Add(TrafficWindow.RoundDownToMinute(position / ColumnCount), position % ColumnCount, calls);
        }
    }

    public void DropBefore(int step)
    {
        _cells.RemoveRange(0, FindFirst(step * ColumnCount));

        // Some slack stays, so that a series with steady traffic keeps its array.
        if (_cells.Count == 0 || _cells.Capacity - _cells.Count > 2 * GrowthCells)
        {
            _cells.Capacity = _cells.Count;
        }
    }

    /// <summary>Adds the calls to a table with <see cref="ColumnCount"/> numbers for each interval.</summary>
    public void AddTo(double[] table, TrafficWindow window)
    {
        foreach (var (position, calls) in _cells)
        {
            if (window.FindInterval(position / ColumnCount) is { } interval)
            {
                table[(interval * ColumnCount) + (position % ColumnCount)] += calls;
            }
        }
    }

    /// <summary>Returns the index of the first cell that is not before the position.</summary>
    private int FindFirst(int position)
    {
        var at = CollectionsMarshal.AsSpan(_cells).BinarySearch(new Place(position));
        return at >= 0 ? at : ~at;
    }

    private readonly record struct Cell(int Position, float Calls);

    private readonly record struct Place(int Position) : IComparable<Cell>
    {
        public int CompareTo(Cell other) => Position - other.Position;
    }
}
