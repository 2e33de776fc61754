-- The wrk script of bench-peers.py. Arguments: a file of NUL-separated requests, a seed, and optionally `timeline`.
local ffi = require("ffi")
ffi.cdef("struct timespec { long sec; long nsec; }; int clock_gettime(int clock, struct timespec *time);")

local CLOCK_MONOTONIC = 1
local time = ffi.new("struct timespec")
local requests = {}

local function now()
  ffi.C.clock_gettime(CLOCK_MONOTONIC, time)
  return tonumber(time.sec) + tonumber(time.nsec) / 1e9
end

-- Returns a response hook that prints the successes of each completed second.
local function timeline()
  local start, second, count = now(), 0, 0
  return function(status)
    while now() - start >= second + 1 do
      print("second", second, count)
      second, count = second + 1, 0
    end
    if status == 200 then
      count = count + 1
    end
  end
end

function init(args)
  local file = assert(io.open(args[1], "rb"))
  for text in file:read("*a"):gmatch("%Z+") do
    requests[#requests + 1] = text
  end
  file:close()
  math.randomseed(tonumber(args[2]))
  -- With a hook, wrk parses every header, so only a timeline has one.
  if args[3] == "timeline" then
    response = timeline()
  end
end

function request()
  return requests[math.random(#requests)]
end

function done(summary, latency)
  local errors = summary.errors
  print("total", summary.requests, summary.duration, errors.status, errors.connect + errors.read + errors.write + errors.timeout)
  for i = 1, #latency do
    print("latency", latency(i))
  end
end
