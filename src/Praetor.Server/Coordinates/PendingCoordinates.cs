using System.Threading.Channels;
using Praetor.Foundation;
using Praetor.Model.Coordinates;

namespace Praetor.Server.Coordinates;

/// <summary>
/// Holds the newest coordinate of each node and segment since the last batch. Any thread may add coordinates, but only
/// <see cref="CoordinateLoop"/> takes them.
/// </summary>
/// <param name="placesMax">
/// The most coordinates that one period may write, so that a large datacenter does not delay other writes. Further
/// coordinates are counted and discarded, and their nodes send newer ones later.
/// </param>
internal sealed class PendingCoordinates(int placesMax)
{
    // Limits the total length of all names, in case requests have very long names. The limit is enough for several
    // thousand nodes.
    private const int NamesLengthMax = 1024 * 1024;

    private readonly Channel<bool> _arrivals = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly Dictionary<(string Node, string Segment), int> _positions = [];
    private List<Coordinate> _places = [];
    private int _namesLength;
    private int _discarded;

    /// <summary>Adds a node's coordinate; it replaces an older one that is not written yet.</summary>
    public void Add(Coordinate place)
    {
        lock (_gate)
        {
            var key = (place.Node, place.Segment);
            if (_positions.TryGetValue(key, out var position))
            {
                _places[position] = place;
            }
            else if (_places.Count == placesMax || _namesLength + MeasureLength(key) > NamesLengthMax)
            {
                _discarded++;
            }
            else
            {
                _positions.Add(key, _places.Count);
                _places.Add(place);
                _namesLength += MeasureLength(key);
            }
        }

        _arrivals.Writer.TryWrite(true);
    }

    /// <summary>Waits until a coordinate may have arrived.</summary>
    public async ValueTask WaitAsync(CancellationToken cancellationToken) =>
        Invariant.Check(
            await _arrivals.Reader.WaitToReadAsync(cancellationToken),
            "The channel of arrivals is never closed."
        );

    /// <summary>
    /// Takes all coordinates, in the order in which their nodes first arrived, and the number of discarded ones.
    /// </summary>
    public (IReadOnlyList<Coordinate> Places, int Discarded) Take()
    {
        // Clear the signal before taking the coordinates, so that a coordinate that arrives meanwhile wakes the loop
        // again.
        _arrivals.Reader.TryRead(out _);
        lock (_gate)
        {
            var taken = (_places, _discarded);
            _places = [];
            _positions.Clear();
            _namesLength = 0;
            _discarded = 0;
            return taken;
        }
    }

    private static int MeasureLength((string Node, string Segment) key) => key.Node.Length + key.Segment.Length;
}
